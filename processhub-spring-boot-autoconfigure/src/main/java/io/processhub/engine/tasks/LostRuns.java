/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.tasks;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.messages.ReceivedMessage;
import io.processhub.store.WorkflowMessageStore;
import io.processhub.supervisor.definition.TaskType;

/**
 * Selects the tasks that may have been running during a crash, and therefore get a
 * {@link RecordedRun}. These are the first tasks of each queue among those that existed
 * when a node was lost or this node started. A starting node cannot know whether its
 * predecessor has crashed. Thread-safe.
 */
final class LostRuns {

	/**
	 * The time after a crash within which each queue has restarted its first tasks.
	 */
	private static final Duration WINDOW = Duration.ofMinutes(5);

	private final CachedQuery<Long> lastId;

	private final Map<String, Integer> recordedByQueue = new ConcurrentHashMap<>();

	private final SuspectGate gate;

	private volatile long crashedAt;

	private final TaskEnvironment environment;

	LostRuns(TaskEnvironment environment, Runnable onReady) {
		this.environment = environment;
		this.gate = new SuspectGate(environment.context());
		this.lastId = new CachedQuery<>(environment, WorkflowMessageStore::lastMessageId, onReady);
	}

	void onPossibleCrash() {
		this.crashedAt = this.environment.context().now();
		this.recordedByQueue.clear();
		this.lastId.invalidate();
	}

	boolean isReady() {
		return this.lastId.get() != null;
	}

	/**
	 * Return the recorded run for a task, or {@code null} if its start need not be
	 * recorded.
	 */
	@Nullable RecordedRun select(TaskType type, ReceivedMessage task) {
		if (task.id() > Objects.requireNonNullElse(this.lastId.get(), 0L)) {
			return null;
		}
		Duration age = Duration.ofNanos(this.environment.context().now() - this.crashedAt);
		boolean selected = this.gate.takeRefusal(task.id())
				|| (age.compareTo(WINDOW.plus(type.interval())) < 0 && this.recordedByQueue.merge(task.processId(), 1,
						Integer::sum) <= type.concurrency() + TaskWorker.MAX_UNRECORDED);
		return selected ? new RecordedRun(this.environment.messages().table(), this.gate, type, task) : null;
	}

}
