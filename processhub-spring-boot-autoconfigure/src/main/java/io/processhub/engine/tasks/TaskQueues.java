/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.tasks;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.processhub.engine.messages.LostRuns;
import io.processhub.engine.messages.ReadBudget;
import io.processhub.engine.messages.ReservedRead;
import io.processhub.store.StoredMessage;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.time.HubScheduler.Cancellable;

/**
 * The busy queues of one task on this node. They share threads, reads and memory, so that
 * neither many keys nor a slow task can starve the rest of the hub. The monitor of this
 * object guards all its queues.
 */
final class TaskQueues {

	private static final long MAX_PREFETCHED_BYTES = 4 << 20;

	private static final int MAX_REQUESTS_PER_NODE = 64;

	private static final long RECENT_NANOS = Duration.ofMinutes(1).toNanos();

	private static final long STALE_GRANT_NANOS = Duration.ofSeconds(1).toNanos();

	final TaskType type;

	final TaskEnvironment environment;

	final TaskRunner runner;

	final TaskWorker worker;

	final TaskCluster cluster;

	final LostRuns lostRuns;

	private final TaskPauses pauses;

	/**
	 * The waiting queues in the order of their turns. The value is {@code false} while a
	 * queue is being advanced and has not been refused again.
	 */
	private final Map<TaskQueue, Boolean> waitingForCapacity = new LinkedHashMap<>();

	final Permits reads = new Permits(ReservedRead.MAX_PROCESSES);

	private final Map<String, TaskQueue> queues = new HashMap<>();

	private final Map<String, Permits> requestsByNode = new HashMap<>();

	private long bytes;

	private long nodesChangedAt;

	private boolean closed;

	TaskQueues(TaskType type, TaskEnvironment environment, TaskCluster cluster, TaskPauses pauses, LostRuns lostRuns) {
		this.cluster = cluster;
		this.pauses = pauses;
		this.lostRuns = lostRuns;
		this.type = type;
		this.environment = environment;
		this.runner = new TaskRunner(type, environment, this::onCapacity);
		this.worker = new TaskWorker(this);
		this.nodesChangedAt = environment.context().now();
	}

	synchronized void onTasksWaiting(String id) {
		this.queues.computeIfAbsent(id, (key) -> new TaskQueue(id, this)).onTasksWaiting();
	}

	synchronized void locked(Runnable action) {
		action.run();
	}

	synchronized void ifBusy(String id, Consumer<TaskQueue> action) {
		TaskQueue queue = this.queues.get(id);
		if (queue != null) {
			action.accept(queue);
		}
	}

	synchronized void advanceAll() {
		List.copyOf(this.queues.values()).forEach(TaskQueue::advance);
	}

	/**
	 * Handle a change of the nodes.
	 * @param joined the new nodes, which may return from a partition with running
	 * attempts
	 */
	synchronized void onNodesChanged(List<String> joined) {
		this.requestsByNode.keySet().removeIf((node) -> this.cluster.member(node) == null);
		this.nodesChangedAt = this.environment.context().now();
		List.copyOf(this.queues.values()).forEach((queue) -> joined.forEach(queue::requestReport));
		advanceAll();
	}

	/**
	 * Return the permits that keep many queues from flooding a node with requests.
	 */
	Permits requestsTo(String node) {
		return this.requestsByNode.computeIfAbsent(node, (key) -> new Permits(MAX_REQUESTS_PER_NODE));
	}

	/**
	 * Return whether a grant has waited so long, around a change of the nodes, that its
	 * queue may have lost a merge in the meantime.
	 */
	boolean isStaleGrant(long acceptedAt) {
		return acceptedAt - this.nodesChangedAt < RECENT_NANOS
				&& this.environment.context().now() - acceptedAt > STALE_GRANT_NANOS;
	}

	boolean haveNodesChangedRecently() {
		return this.environment.context().now() - this.nodesChangedAt < RECENT_NANOS;
	}

	/**
	 * Return whether the queues may start attempts.
	 */
	boolean mayStart() {
		return !this.closed && this.lostRuns.isReady() && this.pauses.allowsStart(this.type);
	}

	/**
	 * Return whether an attempt may begin although this node does not hold its queue.
	 */
	boolean mayRunHere() {
		return mayStart() && !this.environment.supervisor().isStalled() && this.cluster.readiness().mayAct();
	}

	synchronized void close() {
		this.closed = true;
	}

	/**
	 * Wait for the current attempts of this node, and interrupt them after a timeout.
	 */
	synchronized CompletableFuture<Void> drain(Duration timeout) {
		List<LocalAttempt> attempts = this.worker.attempts();
		attempts.forEach(LocalAttempt::cancelRecord);
		Cancellable timer = this.environment.context()
			.later(timeout, () -> locked(() -> attempts.forEach(LocalAttempt::interrupt)));
		return CompletableFuture.allOf(attempts.stream().map((each) -> each.finished).toArray(CompletableFuture[]::new))
			.thenRunAsync(timer::cancel, this.environment.context().background());
	}

	/**
	 * Return whether this node can start a task of a queue. If not, the queue is advanced
	 * when its turn comes.
	 * @param idle whether the queue has no running task
	 */
	boolean hasCapacityFor(TaskQueue queue, boolean idle) {
		boolean available = this.worker.capacity(queue.id(), idle) > 0;
		if (available) {
			this.waitingForCapacity.remove(queue);
		}
		else {
			this.waitingForCapacity.put(queue, true);
		}
		return available;
	}

	/**
	 * Advance the waiting queues in their order. A queue that is refused again keeps its
	 * position, because the free capacity may be only the reserve for idle queues.
	 */
	synchronized void onCapacity() {
		Set<TaskQueue> advanced = new HashSet<>();
		while (!this.waitingForCapacity.isEmpty() && this.worker.capacity(null, true) > 0) {
			TaskQueue next = this.waitingForCapacity.keySet()
				.stream()
				.filter((queue) -> !advanced.contains(queue))
				.findFirst()
				.orElse(null);
			if (next == null) {
				return;
			}
			advanced.add(next);
			this.waitingForCapacity.put(next, false);
			next.advance();
			this.waitingForCapacity.remove(next, false);
		}
	}

	void remove(String id, TaskQueue queue) {
		this.queues.remove(id, queue);
	}

	/**
	 * Account for a task that has been read ({@code 1}) or is no longer in memory
	 * ({@code -1}).
	 */
	void account(StoredMessage task, int sign) {
		if (sign > 0) {
			this.environment.messages().deletions().track(task.id());
		}
		else {
			this.environment.messages().deletions().untrack(task.id());
		}
		long before = this.bytes;
		this.bytes += sign * ReadBudget.sizeOf(task);
		this.environment.memory().resize(before, this.bytes);
	}

	boolean mayPrefetch() {
		return this.bytes < Math.min(MAX_PREFETCHED_BYTES, this.environment.memory().limit() / 16);
	}

	/**
	 * A limited resource for which queues wait in turn.
	 */
	static final class Permits {

		private final Set<TaskQueue> waiting = new LinkedHashSet<>();

		private int available;

		Permits(int available) {
			this.available = available;
		}

		/**
		 * Return whether a permit is available. If none is, the queue is advanced when
		 * its turn comes.
		 */
		boolean isAvailableTo(TaskQueue queue) {
			if (this.available == 0) {
				this.waiting.add(queue);
			}
			return this.available > 0;
		}

		void acquire() {
			this.available--;
		}

		void release() {
			this.available++;
			while (this.available > 0 && !this.waiting.isEmpty()) {
				TaskQueue next = this.waiting.iterator().next();
				this.waiting.remove(next);
				next.advance();
			}
		}

	}

}
