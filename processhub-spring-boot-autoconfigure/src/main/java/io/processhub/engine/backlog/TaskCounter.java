/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.backlog;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.diagnostics.TaskBacklog;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.time.HubScheduler;

/**
 * Counts the stored tasks of one name, and compares the head of each queue with the
 * previous count to find the queues that do not advance. The age of a task cannot show
 * that, because the store does not record when a delayed task became due. Not
 * thread-safe.
 */
final class TaskCounter {

	private static final int MAX_COMPARED_QUEUES = 1000;

	private final Set<MessageStatus> capped = EnumSet.noneOf(MessageStatus.class);

	private final Map<String, Head> heads = new TreeMap<>();

	private final DueTimes dueTimes = new DueTimes();

	private final String name;

	private final int concurrency;

	private final @Nullable Duration threshold;

	private long waiting;

	private long delayed;

	private long retrying;

	private long dead;

	private long oldestSentAt = Long.MAX_VALUE;

	private long oldestRetryingSentAt = Long.MAX_VALUE;

	/**
	 * Create a counter.
	 * @param queueType the type of the queues, or {@code null} if this node does not have
	 * the task
	 */
	TaskCounter(String name, @Nullable ProcessType queueType) {
		TaskType task = (queueType != null) ? TaskType.of(queueType) : null;
		this.name = name;
		this.concurrency = (task != null) ? task.concurrency() : 0;
		this.threshold = (task != null) ? task.expectedDuration(queueType).plus(task.interval()) : null;
	}

	/**
	 * Count a task. The tasks of a queue must be added in the order of their ids.
	 */
	void add(MessageInfo task) {
		if (task.status() == MessageStatus.FAILED) {
			this.dead++;
		}
		else if (task.status() != MessageStatus.DELAYED) {
			addDue(task);
		}
		else if (task.attempts() > 0) {
			this.retrying++;
			this.oldestRetryingSentAt = Math.min(this.oldestRetryingSentAt, task.sentAt().toEpochMilli());
		}
		else {
			this.delayed++;
		}
	}

	private void addDue(MessageInfo task) {
		this.waiting++;
		this.dueTimes.add(task);
		this.oldestSentAt = Math.min(this.oldestSentAt, task.sentAt().toEpochMilli());
		Head head = (this.heads.size() < MAX_COMPARED_QUEUES)
				? this.heads.computeIfAbsent(task.processId(), (id) -> new Head()) : this.heads.get(task.processId());
		if (head != null && ++head.queueSize <= this.concurrency) {
			head.fingerprint = 31 * (31 * head.fingerprint + task.id()) + task.attempts();
		}
	}

	void markCapped(MessageStatus status) {
		this.capped.add(status);
	}

	TaskBacklog finish(@Nullable TaskCounter previous, boolean paused, HubScheduler clock) {
		if (paused) {
			// The pause must not count as a stall after the task has been resumed
			this.heads.clear();
		}
		Duration longestWait = this.dueTimes.finish((previous != null) ? previous.dueTimes : null,
				!this.capped.contains(MessageStatus.WAITING), clock.sharedTimeMillis());
		return new TaskBacklog(this.name, TaskType.PREFIX + this.name, this.waiting, this.delayed, this.retrying,
				this.dead, Set.copyOf(this.capped), ageOf(this.oldestSentAt, clock),
				ageOf(this.oldestRetryingSentAt, clock), longestWait,
				(this.threshold != null && !paused) ? compare(previous, this.threshold, clock.nanoTime()) : null,
				paused);
	}

	private static @Nullable Duration ageOf(long sentAt, HubScheduler clock) {
		return (sentAt != Long.MAX_VALUE) ? Duration.ofMillis(Math.max(0, clock.sharedTimeMillis() - sentAt)) : null;
	}

	private TaskBacklog.Progress compare(@Nullable TaskCounter previous, Duration threshold, long now) {
		List<String> stalled = new ArrayList<>();
		this.heads.forEach((id, head) -> {
			Head before = (previous != null) ? previous.heads.get(id) : null;
			head.firstSeenAt = (before != null && before.fingerprint == head.fingerprint) ? before.firstSeenAt : now;
			if (Duration.ofNanos(now - head.firstSeenAt).compareTo(threshold) >= 0) {
				stalled.add(id);
			}
		});
		return new TaskBacklog.Progress(threshold,
				this.heads.values().stream().anyMatch((head) -> head.queueSize > this.concurrency), stalled);
	}

	/**
	 * The first due tasks of a queue, as many as may run at once.
	 */
	private static final class Head {

		private int queueSize;

		private long fingerprint;

		private long firstSeenAt;

	}

}
