/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a process cannot be started or activated, because its node has reached the
 * memory limit for processes and could not passivate enough others in time. Processes
 * that are already active are not affected, and a later attempt may succeed.
 *
 * @since 0.1.0
 */
public class NodeOverloadedException extends ProcessUnavailableException {

	private static final long serialVersionUID = 1L;

	/**
	 * Create a new {@code NodeOverloadedException}.
	 * @param hub the hub id
	 * @param processId the process id, or {@code null} if no single process is affected
	 * @param message the detail message, which describes the problem and its remedy
	 */
	public NodeOverloadedException(String hub, @Nullable String processId, String message) {
		super(hub, processId, message);
	}

}
