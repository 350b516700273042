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
 * Limits the number of handlers of one process type that run concurrently on this node. A
 * cell needs a permit for each message, and waits for it in a queue without occupying a
 * thread. Thread-safe; methods may be called under the monitor of a cell, and never
 * acquire such a monitor themselves.
 * <p>
 * A handler keeps its permit while it waits for the reply to a call, which could deadlock
 * if that call needs a permit too. Every call therefore carries {@link Envelope#callers()
 * flags} that identify the types of the handlers that wait for it, and two kinds of calls
 * may exceed the limit:
 * <ul>
 * <li>If a handler of the same type waits for the call, directly or indirectly, handlers
 * that wait for any reply do not count against the limit.</li>
 * <li>If the call comes from any other handler, handlers that have waited for at least
 * 500 ms do not count against the limit. This resolves deadlocks that the flags do not
 * reveal, because they lead through a process that is busy with another message.</li>
 * </ul>
 * A callback on the future of a call counts as its handler unless it runs on an executor
 * of the application. An external call exceeds the limit only if a call from a handler is
 * queued for the same process.
 */
final class Bulkhead {

	/**
	 * The flag that is set on every call that a handler makes, regardless of its type.
	 */
	static final int FROM_HANDLER = 1;

	private static final long LONG_WAIT_NANOS = Duration.ofMillis(500).toNanos();

	private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

	private final SupervisorContext context;

	private final TypeLoad load;

	private final int limit;

	/**
	 * The bit in {@code Envelope.callers()} that marks a call for which a handler of this
	 * process type waits, directly or indirectly. It is derived from the hash of the type
	 * name, so different types may share a bit.
	 */
	private final int flag;

	private final Map<Cell, Permit> permits = new HashMap<>();

	private final Set<Cell> waiting = new LinkedHashSet<>();

	/**
	 * The cells that wait for a permit and have a call in their mailbox for which a
	 * handler of this process type waits, directly or indirectly.
	 */
	private final Set<Cell> calledByType = new LinkedHashSet<>();

	/**
	 * The cells that wait for a permit and have a call in their mailbox that a handler of
	 * any process type has made.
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
	 * @param callers the combined {@linkplain Envelope#callers() caller flags} of the
	 * calls in the mailbox of the cell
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
	 * Record the caller flags of a call that has arrived for a waiting cell. A call from
	 * a handler may entitle the cell to a permit beyond the limit.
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
		 * The reply futures of the calls that the handler has made, oldest first.
		 * Completed futures are removed from the head.
		 */
		private final Deque<Future<?>> replies = new ArrayDeque<>(0);

		private boolean used;

		private long waitingSince;

		int flag() {
			return Bulkhead.this.flag;
		}

		/**
		 * Record that the handler with this permit has made a call, either itself or in a
		 * callback on an earlier reply. The handler counts as waiting until the reply
		 * arrives, which may allow other cells to get a permit.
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
