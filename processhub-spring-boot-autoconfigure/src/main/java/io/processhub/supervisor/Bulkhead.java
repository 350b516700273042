/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;

import org.jspecify.annotations.Nullable;

import io.processhub.supervisor.definition.ProcessType;
import io.processhub.work.GroupedTask;

/**
 * Limits the handlers of one process type that run at once on this node. A cell needs a
 * permit for each message, and waits for it in a queue without a thread. Thread-safe;
 * methods may be called under the monitor of a cell, and never take one.
 * <p>
 * A handler keeps its permit while it waits for a call, which could deadlock if that call
 * needs a permit too. Every call therefore carries {@link Envelope#callers() flags} for
 * the handlers that wait for it. A handler that waits does not count against a call that
 * a handler of the same type has caused. After a while it does not count against the call
 * of any handler either, because a cycle can also lead through a busy process.
 */
final class Bulkhead {

	/**
	 * The flag of a call that any handler has made.
	 */
	static final int FROM_HANDLER = 1;

	private static final long LONG_WAIT_NANOS = Duration.ofMillis(500).toNanos();

	private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

	private final SupervisorContext context;

	private final TypeLoad load;

	private final int limit;

	/**
	 * The flag of this type. It is derived from a hash, so types may share a flag.
	 */
	private final int flag;

	private final Map<Cell, Permit> permits = new HashMap<>();

	private final Set<Cell> waiting = new LinkedHashSet<>();

	/**
	 * The waiting cells with a call that a handler of this type has caused.
	 */
	private final Set<Cell> calledByType = new LinkedHashSet<>();

	/**
	 * The waiting cells that have a call from any handler.
	 */
	private final Set<Cell> calledByHandler = new LinkedHashSet<>();

	private boolean checking;

	Bulkhead(SupervisorContext context, TypeLoad load, ProcessType type) {
		this.context = context;
		this.load = load;
		this.limit = type.maxConcurrency();
		this.flag = 2 << Math.floorMod(type.name().hashCode(), 30);
	}

	synchronized boolean isWaiting(Cell cell) {
		return this.waiting.contains(cell);
	}

	synchronized int waiting() {
		return this.waiting.size();
	}

	/**
	 * Try to acquire a permit. If none is available, the cell is queued, and is scheduled
	 * again when it has been granted one.
	 * @param callers the flags of the calls in the mailbox
	 */
	synchronized boolean acquire(Cell cell, int callers) {
		if (this.waiting.isEmpty() && this.permits.size() < this.limit) {
			this.permits.putIfAbsent(cell, new Permit());
		}
		Permit permit = this.permits.get(cell);
		if (permit != null) {
			permit.used = true;
			return true;
		}
		this.waiting.add(cell);
		recordCall(cell, callers);
		return false;
	}

	/**
	 * Record the flags of a call that has arrived for a waiting cell.
	 */
	synchronized void recordCall(Cell cell, int callers) {
		if (callers != 0 && this.waiting.contains(cell)) {
			this.calledByHandler.add(cell);
			if ((callers & this.flag) != 0) {
				this.calledByType.add(cell);
			}
			grant();
		}
	}

	synchronized @Nullable Permit permitOf(Cell cell) {
		return this.permits.get(cell);
	}

	synchronized void release(Cell cell) {
		if (this.permits.remove(cell) != null) {
			grant();
		}
	}

	private synchronized void releaseIfUnused(Cell cell) {
		Permit permit = this.permits.get(cell);
		if (permit != null && !permit.used) {
			release(cell);
		}
	}

	/**
	 * Remove a terminated cell from the queues and release its permit.
	 */
	synchronized void remove(Cell cell) {
		dequeue(cell);
		release(cell);
	}

	private void dequeue(Cell cell) {
		this.waiting.remove(cell);
		this.calledByType.remove(cell);
		this.calledByHandler.remove(cell);
	}

	private void grant() {
		grant(this.waiting, this.permits.size());
		if (!this.calledByHandler.isEmpty()) {
			long now = this.context.scheduler.nanoTime();
			grant(this.calledByType, countExceptWaiting(now, 0));
			grant(this.calledByHandler, countExceptWaiting(now, LONG_WAIT_NANOS));
			if (!this.checking && countExceptWaiting(now, 0) < this.permits.size()) {
				this.checking = true;
				this.context.scheduler.schedule(CHECK_INTERVAL, this::check);
			}
		}
	}

	private synchronized void check() {
		this.checking = false;
		grant();
	}

	private int countExceptWaiting(long now, long nanos) {
		return (int) this.permits.values().stream().filter((permit) -> !permit.hasWaited(now, nanos)).count();
	}

	private void grant(Set<Cell> cells, int running) {
		for (int count = running; count < this.limit && !cells.isEmpty(); count++) {
			Cell cell = cells.iterator().next();
			dequeue(cell);
			this.permits.put(cell, new Permit());
			this.context.execute(GroupedTask.of(this.load, () -> resume(cell)));
		}
	}

	private void resume(Cell cell) {
		Turn turn;
		synchronized (cell) {
			turn = cell.claimTurn();
			if (turn == null) {
				releaseIfUnused(cell);
				return;
			}
		}
		turn.run();
	}

	/**
	 * The right of a cell to handle one message.
	 */
	final class Permit {

		/**
		 * The reply futures of the handler's calls, starting with the oldest one in
		 * flight.
		 */
		private final Deque<Future<?>> replies = new ArrayDeque<>(0);

		private boolean used;

		private long waitingSince;

		int flag() {
			return Bulkhead.this.flag;
		}

		/**
		 * Record that the handler, or a callback of one of its calls, makes a call.
		 */
		void recordCall(Future<?> reply) {
			synchronized (Bulkhead.this) {
				if (!isWaiting()) {
					this.waitingSince = Bulkhead.this.context.scheduler.nanoTime();
				}
				this.replies.add(reply);
				grant();
			}
		}

		private boolean hasWaited(long now, long nanos) {
			return isWaiting() && now - this.waitingSince >= nanos;
		}

		private boolean isWaiting() {
			while (!this.replies.isEmpty() && this.replies.getFirst().isDone()) {
				this.replies.removeFirst();
			}
			return !this.replies.isEmpty();
		}

	}

}
