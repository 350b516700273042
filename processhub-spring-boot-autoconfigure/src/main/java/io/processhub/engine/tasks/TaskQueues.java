/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.tasks;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

import io.processhub.engine.messages.ReadBudget;
import io.processhub.store.StoredMessage;
import io.processhub.supervisor.definition.TaskType;

/**
 * The busy queues of one task on this node. They share threads, reads and memory, so that
 * neither many keys nor a slow task can starve the rest of the hub. The monitor of this
 * object guards all its queues.
 */
final class TaskQueues {

	private static final int MAX_READS = 256;

	private static final long MAX_PREFETCHED_BYTES = 4 << 20;

	final TaskType type;

	final TaskEnvironment environment;

	final TaskRunner runner;

	private final Set<TaskQueue> waitingForCapacity = new LinkedHashSet<>();

	final Permits reads = new Permits(MAX_READS);

	private final Map<String, TaskQueue> queues = new HashMap<>();

	private long bytes;

	TaskQueues(TaskType type, TaskEnvironment environment) {
		this.type = type;
		this.environment = environment;
		this.runner = new TaskRunner(type, environment, this::onCapacity);
	}

	synchronized void onTasksWaiting(String id) {
		this.queues.computeIfAbsent(id, (key) -> new TaskQueue(id, this)).onTasksWaiting();
	}

	/**
	 * Return whether this node can start a task of a queue. If not, the queue is advanced
	 * when its turn comes.
	 * @param idle whether the queue has no running task
	 */
	boolean hasCapacityFor(TaskQueue queue, boolean idle) {
		boolean available = this.runner.capacity(idle) > 0;
		if (!available) {
			this.waitingForCapacity.add(queue);
		}
		return available;
	}

	private synchronized void onCapacity() {
		for (int turns = this.waitingForCapacity.size(); turns > 0 && this.runner.capacity(true) > 0; turns--) {
			TaskQueue next = this.waitingForCapacity.iterator().next();
			this.waitingForCapacity.remove(next);
			next.advance();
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
