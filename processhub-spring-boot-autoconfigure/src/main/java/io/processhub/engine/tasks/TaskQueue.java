/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.tasks;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.messages.ReceivedMessage;
import io.processhub.store.StoredMessage;
import io.processhub.supervisor.DurableDelivery;
import io.processhub.supervisor.ProcessHold;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.definition.TaskPacer;
import io.processhub.time.Backoff;

/**
 * Starts the tasks of one queue within its limits. The queue {@linkplain ProcessHold
 * holds} its process while tasks are unfinished, so another node cannot start tasks until
 * these have ended or this node is declared dead. Guarded by the monitor of the
 * {@link TaskQueues}.
 */
final class TaskQueue {

	private static final int PREFETCH = 128;

	/**
	 * The number of ended tasks whose results may wait for the store. These tasks would
	 * run again after a crash.
	 */
	private static final int MAX_UNRECORDED = 128;

	/**
	 * The delay before retrying a process that is starting or moving.
	 */
	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(25));

	private final Set<TaskExecution> running = new LinkedHashSet<>();

	private final TaskBuffer buffer;

	private final TaskEnvironment environment;

	private @Nullable ProcessHold hold;

	/**
	 * The epoch of the process under which the buffer was filled.
	 */
	private long epoch;

	private boolean timerSet;

	private final String id;

	private final TaskQueues owner;

	TaskQueue(String id, TaskQueues owner) {
		this.id = id;
		this.owner = owner;
		this.environment = owner.environment;
		this.buffer = new TaskBuffer(owner);
	}

	void onTasksWaiting() {
		this.buffer.onNotified();
		advance();
	}

	/**
	 * Start and read as many tasks as the limits allow.
	 */
	void advance() {
		TaskPacer pacer = this.buffer.hasWork() ? acquire() : null;
		if (pacer != null) {
			while (this.buffer.size() > 0 && mayStart(pacer)) {
				pacer.recordStart(this.environment.context().scheduler());
				start(this.buffer.take());
			}
			read(pacer);
		}
		if (this.buffer.unfinished() == 0) {
			if (this.hold != null) {
				this.hold.release();
				this.hold = null;
			}
			if (!this.buffer.hasWork()) {
				this.owner.remove(this.id, this);
			}
		}
	}

	/**
	 * Hold the process of this queue.
	 * @return its instance, or {@code null} if no task may start now
	 */
	private @Nullable TaskPacer acquire() {
		ProcessSupervisor supervisor = this.environment.supervisor();
		if (this.hold == null || this.hold.isLost()) {
			this.hold = supervisor.hold(this.id, () -> update(() -> this.running.forEach(TaskExecution::interrupt)),
					() -> this.owner.onTasksWaiting(this.id));
		}
		ProcessHold current = this.hold;
		if (current == null || !current.allowsWork()) {
			this.buffer.clear();
			if (supervisor.contains(this.id) && !this.environment.messages().table().isClosed()) {
				this.buffer.onNotified();
				advanceAfter(this.environment.context().delay(BACKOFF));
			}
			return null;
		}
		if (current.epoch() != this.epoch) {
			this.epoch = current.epoch();
			this.buffer.clear();
			this.buffer.onNotified();
		}
		return (TaskPacer) current.instance();
	}

	private boolean mayStart(TaskPacer pacer) {
		if (this.running.size() >= this.owner.type.concurrency()
				|| this.buffer.unfinished() - this.running.size() >= MAX_UNRECORDED) {
			return false;
		}
		long delay = pacer.delay(this.environment.context().scheduler());
		if (delay > 0) {
			advanceAfter(Duration.ofNanos(delay));
			return false;
		}
		return this.owner.hasCapacityFor(this, this.running.isEmpty());
	}

	private void start(StoredMessage task) {
		ReceivedMessage message = new ReceivedMessage(this.environment.messages(), this.id, 0, task,
				this.owner.type.handlers());
		TaskExecution execution = this.owner.runner.prepare(message);
		this.running.add(execution);
		CompletionStage<DurableDelivery.Result> ended = execution.result()
			.whenComplete((result, failure) -> update(() -> this.running.remove(execution)));
		this.environment.results().record(message, ended).whenComplete((recorded, failure) -> update(() -> {
			this.buffer.finish(task);
			if (Boolean.FALSE.equals(recorded)) {
				this.buffer.onNotified();
			}
		}));
		execution.start();
	}

	private void read(TaskPacer pacer) {
		int wanted = this.buffer.needsRead() ? readSize(pacer) : 0;
		if (wanted == 0 || !this.owner.reads.isAvailableTo(this)) {
			return;
		}
		this.owner.reads.acquire();
		TaskBuffer.Read read = this.buffer.beginRead(wanted, now());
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
		return (this.buffer.size() == 0 && mayStart(pacer)) ? 1 : 0;
	}

	private void advanceAfter(Duration delay) {
		if (!this.timerSet) {
			this.timerSet = true;
			this.environment.context().later(delay, () -> update(() -> this.timerSet = false));
		}
	}

	private void update(Runnable change) {
		synchronized (this.owner) {
			change.run();
			advance();
		}
	}

	private long now() {
		return this.environment.context().now();
	}

}
