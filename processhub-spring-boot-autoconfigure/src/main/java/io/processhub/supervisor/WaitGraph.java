/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * The wait-for graph of the processes on this node, which detects a local deadlock as
 * soon as it forms. A call is not recorded when it is made, but only when a thread is
 * about to block on its future, or a handler returns that future. This class also tracks
 * the current {@code Turn} of each thread.
 */
final class WaitGraph {

	private final ThreadLocal<@Nullable Turn[]> currentTurn = ThreadLocal.withInitial(() -> new Turn[1]);

	private final Map<String, ProcessWait> waits = new ConcurrentHashMap<>();

	private final AtomicLong numbers = new AtomicLong();

	private final Predicate<String> isStarting;

	private final LongSupplier clock;

	/**
	 * Create an empty graph.
	 * @param isStarting tests whether a process is on this node but not up yet
	 * @param clock the monotonic clock, in nanoseconds
	 */
	WaitGraph(Predicate<String> isStarting, LongSupplier clock) {
		this.isStarting = isStarting;
		this.clock = clock;
	}

	/**
	 * Make a turn the current turn of the calling thread.
	 * @return the previous turn of the thread, which must be passed to {@link #leave}
	 */
	@Nullable Turn enter(Turn turn) {
		@Nullable Turn[] currentTurn = this.currentTurn.get();
		Turn before = currentTurn[0];
		turn.callingTurn(before);
		currentTurn[0] = turn;
		return before;
	}

	/**
	 * Return the current turn of the calling thread.
	 */
	@Nullable Turn currentTurn() {
		return this.currentTurn.get()[0];
	}

	/**
	 * Restore the previous turn of the calling thread.
	 * @param before the result of {@link #enter}
	 */
	void leave(@Nullable Turn before) {
		this.currentTurn.get()[0] = before;
	}

	/**
	 * Record that the process that runs on the calling thread waits for other processes.
	 * If it runs on the thread of a calling process, that process is recorded as waiting
	 * too, and so on up the call chain.
	 * @param starts whether it waits for their start rather than for their replies
	 * @param abort aborts the wait if it later turns out to be part of a deadlock
	 * @return {@code false} if the wait would deadlock, in which case it is not recorded
	 */
	boolean begin(Collection<String> ids, boolean starts, Runnable abort) {
		Turn currentTurn = this.currentTurn.get()[0];
		if (currentTurn == null) {
			return true;
		}
		ProcessWait wait = new ProcessWait(ids, starts, this.numbers.incrementAndGet(), this.clock.getAsLong(), abort);
		for (Turn turn = currentTurn; turn != null; turn = turn.callingTurn()) {
			this.waits.put(turn.cell().id, wait);
		}
		if (isAwaitedBy(wait, currentTurn)) {
			end();
			return false;
		}
		return true;
	}

	private boolean isAwaitedBy(ProcessWait wait, Turn currentTurn) {
		Set<String> seen = new HashSet<>();
		Deque<String> open = new ArrayDeque<>();
		for (String id : wait.ids()) {
			// A wait for replies depends on all of the awaited processes. A wait for
			// their start depends only on those that are still starting, and not on those
			// that run on this thread
			if (!wait.starts() || (!isInTurnOf(id, currentTurn) && this.isStarting.test(id))) {
				open.add(id);
			}
		}
		for (String id = open.poll(); id != null; id = open.poll()) {
			if (isInTurnOf(id, currentTurn)) {
				return true;
			}
			ProcessWait next = seen.add(id) ? this.waits.get(id) : null;
			if (next != null) {
				next.ids().stream().filter((each) -> !next.starts() || this.isStarting.test(each)).forEach(open::add);
			}
		}
		return false;
	}

	private static boolean isInTurnOf(String id, Turn currentTurn) {
		for (Turn turn = currentTurn; turn != null; turn = turn.callingTurn()) {
			if (turn.cell().id.equals(id)) {
				return true;
			}
		}
		return false;
	}

	/**
	 * Record that the wait from {@link #begin} has ended, for the process that runs on
	 * the calling thread and for its callers on the same thread.
	 */
	void end() {
		for (Turn turn = this.currentTurn.get()[0]; turn != null; turn = turn.callingTurn()) {
			end(turn.cell());
		}
	}

	/**
	 * Record that a process has stopped waiting.
	 */
	void end(Cell cell) {
		this.waits.remove(cell.id);
	}

	/**
	 * Return the ongoing waits. A wait appears more than once if it blocks a chain of
	 * processes that have called each other on the same thread.
	 */
	Collection<ProcessWait> all() {
		return this.waits.values();
	}

	/**
	 * Return the ongoing wait of a process, or {@code null} if there is none.
	 */
	@Nullable ProcessWait of(String id) {
		return this.waits.get(id);
	}

}
