/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.tasks;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.store.StoredMessage;
import io.processhub.supervisor.ProcessHold;
import io.processhub.supervisor.definition.TaskPacer;
import io.processhub.time.Backoff;

/**
 * Grants the attempts of one queue to this and other nodes, within the limits of the
 * task. A queue that continues the work of another instance first <em>surveys</em> all
 * nodes for running attempts, so a move neither waits for attempts nor interrupts them.
 * Guarded by the monitor of the {@link TaskQueues}.
 */
final class TaskQueue {

	private static final int PREFETCH = 128;

	/**
	 * The delay before retrying a process that is starting or moving.
	 */
	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(25));

	private final TaskBuffer buffer;

	private final TaskEnvironment environment;

	private final TaskWorker local;

	private final RemoteWorkers remote;

	private @Nullable ProcessHold hold;

	/**
	 * Whether the interval of the rate must count from the time at which the last attempt
	 * is known to have begun.
	 */
	private boolean startUnconfirmed;

	private boolean timerSet;

	private boolean closed;

	private final String id;

	private final TaskQueues owner;

	TaskQueue(String id, TaskQueues owner) {
		this.id = id;
		this.owner = owner;
		this.environment = owner.environment;
		this.buffer = new TaskBuffer(owner);
		this.local = owner.worker;
		this.remote = new RemoteWorkers(this, owner);
	}

	String id() {
		return this.id;
	}

	void onTasksWaiting() {
		this.buffer.onNotified();
		advance();
	}

	void requestReport(String node) {
		update(this.remote.on(node)::requestReport);
	}

	/**
	 * Discard the prefetched tasks, because other nodes may run them or have returned
	 * earlier ones.
	 */
	void readAgain() {
		this.buffer.clear();
		this.buffer.onNotified();
	}

	/**
	 * Start and read as many tasks as the limits allow.
	 */
	void advance() {
		if (this.closed) {
			return;
		}
		if ((!this.environment.supervisor().contains(this.id) && !mustAwaitAttempts())
				|| this.environment.messages().table().isClosed()) {
			close();
			return;
		}
		this.remote.removeDeparted();
		TaskPacer pacer = acquire();
		if (pacer != null && !this.remote.anyMatch(RemoteWorker::isSurveying)) {
			confirmStart(pacer);
			if (this.owner.mayStart()) {
				grant(pacer);
				read(pacer);
			}
		}
		if (pacer != null || mustAwaitAttempts()) {
			this.remote.forEach(RemoteWorker::flush);
		}
		if (!hasAttempts() && !this.buffer.hasWork()) {
			close();
		}
		else if (!hasAttempts() || (pacer == null && !mustAwaitAttempts())) {
			release();
		}
	}

	private boolean hasAttempts() {
		return !this.local.unfinished(this.id).isEmpty() || this.remote.anyMatch(RemoteWorker::mayHaveAttempts);
	}

	/**
	 * Return whether a stop of the process must wait for the attempts, because no
	 * successor will survey them.
	 */
	private boolean mustAwaitAttempts() {
		return this.hold != null && !this.hold.isLost() && hasAttempts() && this.hold.isStopped();
	}

	/**
	 * Hold the process of this queue.
	 * @return its instance, or {@code null} if no task may start now
	 */
	private @Nullable TaskPacer acquire() {
		if (this.hold == null || this.hold.isLost()) {
			this.hold = this.environment.supervisor()
				.hold(this.id, () -> update(this::interrupt), () -> this.owner.ifBusy(this.id, TaskQueue::advance));
		}
		ProcessHold current = this.hold;
		if (current == null || !current.allowsWork()) {
			readAgain();
			advanceAfter(this.environment.context().delay(BACKOFF));
			return null;
		}
		TaskPacer pacer = (TaskPacer) current.instance();
		if (pacer.enterEpoch(current.epoch())) {
			readAgain();
			// After a merge, this node may have started a task for another instance
			pacer.postpone(this.environment.context().scheduler(), this.local.remainingInterval(this.id));
			// A queue is also created anew if its directory record was lost with a node
			if (pacer.isContinued() || this.owner.haveNodesChangedRecently()) {
				survey();
			}
		}
		return pacer;
	}

	void survey() {
		int nodes = this.owner.cluster.nodeCount();
		this.owner.cluster.peers().forEach((node) -> this.remote.on(node).survey(nodes));
	}

	private void interrupt() {
		if (mustAwaitAttempts()) {
			this.local.interrupt(this.id);
			this.remote.forEach(RemoteWorker::interrupt);
		}
	}

	private void release() {
		ProcessHold current = this.hold;
		this.hold = null;
		if (current != null) {
			current.release();
		}
	}

	private void close() {
		this.closed = true;
		this.buffer.clear();
		this.owner.remove(this.id, this);
		release();
	}

	private void grant(TaskPacer pacer) {
		while (this.buffer.size() > 0) {
			Consumer<StoredMessage> worker = nextWorker(pacer);
			if (worker == null) {
				return;
			}
			this.buffer.take((task) -> {
				if (!this.environment.messages().deletions().isDeleted(task.id())) {
					pacer.recordStart(this.environment.context().scheduler());
					worker.accept(task);
				}
			});
			confirmStart(pacer);
		}
	}

	/**
	 * Keep the delay of a grant or of a recorded start from shortening the next interval.
	 */
	private void confirmStart(TaskPacer pacer) {
		boolean starting = !this.owner.type.interval().isZero()
				&& (this.local.isStarting(this.id) || this.remote.anyMatch(RemoteWorker::isStarting));
		if (this.startUnconfirmed && !starting) {
			pacer.confirmStart(this.environment.context().scheduler());
		}
		this.startUnconfirmed = starting;
	}

	/**
	 * Return the receiver of the next task, or {@code null} if no task may start now.
	 * Long tasks go to the node that has the fewest attempts of this queue, and to this
	 * node in case of a tie.
	 */
	private @Nullable Consumer<StoredMessage> nextWorker(TaskPacer pacer) {
		int here = this.local.running(this.id);
		if (here + this.remote.running() >= this.owner.type.concurrency() || this.startUnconfirmed
				|| this.local.unrecorded(this.id) >= TaskWorker.MAX_UNRECORDED) {
			return null;
		}
		long delay = pacer.delay(this.environment.context().scheduler());
		if (delay > 0) {
			advanceAfter(Duration.ofNanos(delay));
			return null;
		}
		boolean fitsHere = this.owner.hasCapacityFor(this, here == 0);
		boolean brief = this.local.areTasksShort(this.id);
		boolean staysHere = fitsHere ? (here == 0 || brief) : (brief && !this.local.isStalled());
		RemoteWorker other = staysHere ? null : this.remote.leastBusy(fitsHere ? here : Integer.MAX_VALUE);
		if (other != null) {
			return other.isReady() ? other::grant : null;
		}
		return fitsHere ? (task) -> this.local.start(this.id, task) : null;
	}

	private void read(TaskPacer pacer) {
		int wanted = this.buffer.needsRead() ? readSize(pacer) : 0;
		if (wanted == 0 || !this.owner.reads.isAvailableTo(this)) {
			return;
		}
		this.owner.reads.acquire();
		TaskBuffer.Read read = this.buffer.beginRead(wanted, now(),
				Stream.concat(this.local.unfinished(this.id).stream(), this.remote.unfinished()));
		this.environment.messages()
			.taskReader()
			.read(this.id, read.after(), read.limit())
			.thenAcceptAsync((tasks) -> update(() -> {
				this.buffer.endRead(read, tasks, now());
				this.owner.reads.release();
			}), this.environment.context().background());
	}

	/**
	 * Return how many tasks to read. At most the tasks of one second are prefetched if
	 * there is a rate, and none if memory is scarce.
	 */
	private int readSize(TaskPacer pacer) {
		long prefetch = Math.min(PREFETCH,
				Duration.ofSeconds(1).toNanos() / Math.max(1, this.owner.type.interval().toNanos()));
		if (prefetch > 0 && this.owner.mayPrefetch()) {
			return (this.buffer.size() <= prefetch / 2) ? (int) prefetch : 0;
		}
		return (this.buffer.size() == 0 && nextWorker(pacer) != null) ? 1 : 0;
	}

	private void advanceAfter(Duration delay) {
		if (!this.timerSet) {
			this.timerSet = true;
			this.environment.context().later(delay, () -> update(() -> this.timerSet = false));
		}
	}

	void update(Runnable change) {
		synchronized (this.owner) {
			change.run();
			advance();
		}
	}

	private long now() {
		return this.environment.context().now();
	}

}
