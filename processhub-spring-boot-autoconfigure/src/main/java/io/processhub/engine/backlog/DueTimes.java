/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.backlog;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageInfo;

/**
 * Estimates since when the tasks of one count have been due, which the store does not
 * record. A task that the previous count has not found became due after that count. Not
 * thread-safe.
 */
final class DueTimes {

	private final Map<Attempt, Long> dueSince = new HashMap<>();

	/**
	 * The time at which no other task was due.
	 */
	private long completeAt = Long.MIN_VALUE;

	void add(MessageInfo task) {
		this.dueSince.put(new Attempt(task.id(), task.attempts()), task.sentAt().toEpochMilli());
	}

	/**
	 * End the count, and return the longest time for which a task may have been due.
	 * @param complete whether all due tasks have been added
	 */
	Duration finish(@Nullable DueTimes previous, boolean complete, long nowMillis) {
		if (previous != null) {
			this.dueSince.replaceAll((attempt, sentAt) -> previous.dueSince.getOrDefault(attempt,
					Math.max(sentAt, previous.completeAt)));
			this.completeAt = previous.completeAt;
		}
		if (complete) {
			this.completeAt = nowMillis;
		}
		return Duration.ofMillis(nowMillis - this.dueSince.values().stream().reduce(nowMillis, Math::min));
	}

	private record Attempt(long message, int failures) {
	}

}
