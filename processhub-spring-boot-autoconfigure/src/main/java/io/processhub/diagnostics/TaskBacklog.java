/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.time.Duration;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageStatus;

/**
 * The unfinished tasks of one {@code @HubTask} method, summed over its queues.
 *
 * @param name the name of the task
 * @param type the process type under which the attempts of the task are recorded
 * @param waiting the number of due tasks, including those that are running
 * @param delayed the number of tasks whose first attempt is not due yet
 * @param retrying the number of tasks whose next attempt is not due yet
 * @param dead the number of dead letters
 * @param capped the statuses for which the store has more tasks than were counted
 * @param oldestAge the time since the oldest due task was submitted, or {@code null} if
 * none is due
 * @param oldestRetryingAge the same for the tasks whose next attempt is not due yet
 * @param longestWait the longest time for which a task has been due, without its delay
 * and earlier attempts
 * @param progress the progress of the queues, or {@code null} if this node does not have
 * the task or the task is paused
 * @param paused whether the task is paused
 */
public record TaskBacklog(String name, String type, long waiting, long delayed, long retrying, long dead,
		Set<MessageStatus> capped, @Nullable Duration oldestAge, @Nullable Duration oldestRetryingAge,
		Duration longestWait, @Nullable Progress progress, boolean paused) {

	/**
	 * The evidence on whether the queues of a task advance.
	 *
	 * @param threshold how long a healthy queue may go without ending an attempt
	 * @param saturated whether a queue has more due tasks than it may run at once
	 * @param stalledQueues the ids of the queues whose first tasks have been the same for
	 * at least the threshold
	 */
	public record Progress(Duration threshold, boolean saturated, List<String> stalledQueues) {

	}

}
