/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.definition;

import java.time.Duration;
import java.util.Collection;

import org.jspecify.annotations.Nullable;

import org.springframework.util.PatternMatchUtils;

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
 */
public record OnDemand(String pattern, @Nullable Duration idle, @Nullable Duration expireAfter) {

	public OnDemand(String pattern, @Nullable Duration idle) {
		this(pattern, idle, null);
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
