/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.hook;

import java.util.List;
import java.util.Map;

/**
 * Published when process instances have started on this node, or have failed to start.
 *
 * @param hub the id of the hub
 * @param cause the reason for the start
 * @param processIds the ids of the processes that started successfully
 * @param failures the exceptions of the processes that failed to start, by process id
 * @since 0.1.0
 */
public record PostChildrenStart(String hub, StartCause cause, List<String> processIds,
		Map<String, Throwable> failures) implements HookPayload {

	public PostChildrenStart {
		processIds = List.copyOf(processIds);
		failures = Map.copyOf(failures);
	}

}
