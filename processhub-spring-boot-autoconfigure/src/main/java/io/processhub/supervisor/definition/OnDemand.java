/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.definition;

import java.time.Duration;
import java.util.Collection;

import org.jspecify.annotations.Nullable;

import org.springframework.util.PatternMatchUtils;

import io.processhub.directory.StoredSpec;
import io.processhub.state.Reminders;

/**
 * The settings for the lazy activation and the passivation of the processes of a type
 * (virtual actors).
 *
 * @param pattern the pattern for the ids of the processes that start when they are
 * called, in which {@code *} matches any characters
 * @param idle the time without a message after which a process is passivated, or
 * {@code null} for never
 * @param expireAfter how long a process may stay passivated before it is deleted, or
 * {@code null} for no limit
 * @param idleByDefault whether {@code idle} is the default, rather than a time that the
 * application has stated. The default spares the processes that need to stay active
 */
public record OnDemand(String pattern, @Nullable Duration idle, @Nullable Duration expireAfter, boolean idleByDefault) {

	private static final Duration DEFAULT_IDLE = Duration.ofMinutes(15);

	private static final Duration IDLE_AFTER_RESULT = Duration.ofSeconds(10);

	private static final Duration IDLE_AFTER_WAKE = Duration.ofSeconds(10);

	/**
	 * How long a woken process stays active for a reminder or an outcome that it expects.
	 */
	private static final Duration EXPECTED_WITHIN = Duration.ofMinutes(1);

	public OnDemand(String pattern, @Nullable Duration idle, @Nullable Duration expireAfter) {
		this(pattern, idle, expireAfter, false);
	}

	public OnDemand(String pattern, @Nullable Duration idle) {
		this(pattern, idle, null);
	}

	/**
	 * Create the settings of a stored type that states no idle time.
	 */
	public static OnDemand withDefaultIdle(String pattern, @Nullable Duration expireAfter) {
		return new OnDemand(pattern, DEFAULT_IDLE, expireAfter, true);
	}

	/**
	 * Return the time without a message after which an instance is passivated, or
	 * {@code null} if it stays active. Passivation cancels timers, so only a stated idle
	 * time applies to an instance that has one.
	 */
	public @Nullable Duration idleTime(StoredSpec spec, boolean hasTimers, boolean hasResult) {
		if (this.idle == null || !matches(spec.id()) || keepsActive(spec) || (hasTimers && this.idleByDefault)) {
			return null;
		}
		return (hasResult && !hasTimers && IDLE_AFTER_RESULT.compareTo(this.idle) < 0) ? IDLE_AFTER_RESULT : this.idle;
	}

	/**
	 * Shorten the idle time of a process that only reminders and durable messages have
	 * activated. Such a process is rarely needed again soon, unless it has an open
	 * request or its next reminder is near.
	 * @param idle the idle time of other processes
	 * @param now the current time in epoch milliseconds
	 */
	public static Duration idleTimeAfterWake(Duration idle, Reminders reminders, boolean hasOpenRequests, long now) {
		if (reminders.isAnyDueBy(now + EXPECTED_WITHIN.toMillis())) {
			return idle;
		}
		Duration shortened = hasOpenRequests ? EXPECTED_WITHIN : IDLE_AFTER_WAKE;
		return (shortened.compareTo(idle) < 0) ? shortened : idle;
	}

	/**
	 * Return whether a process is spared because of its tag or metadata. Queries and
	 * {@code ensure} find a process by those only while it is active.
	 */
	public boolean keepsActive(StoredSpec spec) {
		return this.idleByDefault && (spec.tag() != null || !spec.metadata().isEmpty());
	}

	/**
	 * Return the text with which all matching ids begin.
	 */
	public String prefix() {
		return this.pattern.split("\\*", 2)[0];
	}

	/**
	 * Return whether the process with the given id starts on demand. The ids of task
	 * queues never match a pattern of the application, even on a node that does not have
	 * the task.
	 */
	public boolean matches(String id) {
		return PatternMatchUtils.simpleMatch(this.pattern, id)
				&& (!id.startsWith(TaskType.PREFIX) || this.pattern.startsWith(TaskType.PREFIX));
	}

	/**
	 * Find the type of the process that starts on demand for an id. If several patterns
	 * match, the longest one wins.
	 * @return the type, or {@code null} if no pattern matches
	 */
	public static @Nullable ProcessType find(Collection<ProcessType> types, String id) {
		ProcessType found = null;
		int best = -1;
		for (ProcessType type : types) {
			OnDemand onDemand = type.onDemand();
			if (onDemand != null && onDemand.pattern().length() > best && onDemand.matches(id)
					&& type.name().equals(type.names().stored())) {
				found = type;
				best = onDemand.pattern().length();
			}
		}
		return found;
	}

}
