/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import org.jspecify.annotations.Nullable;

/**
 * Recognizes the process ids of task queues.
 */
public final class TaskQueueIds {

	/** The prefix of the ids, which the name of the task, a colon and the key follow. */
	public static final String PREFIX = "processhub.task:";

	private TaskQueueIds() {
	}

	/**
	 * Return the name of the task, or {@code null} if the process is not a queue.
	 */
	public static @Nullable String taskOf(String processId) {
		int end = processId.startsWith(PREFIX) ? processId.indexOf(':', PREFIX.length()) : -1;
		return (end > 0) ? processId.substring(PREFIX.length(), end) : null;
	}

}
