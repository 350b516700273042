/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a process cannot be started because a process with the same id already
 * exists.
 *
 * @since 0.1.0
 */
public class ProcessAlreadyStartedException extends ProcessHubException {

	private static final long serialVersionUID = 1L;

	/**
	 * Create a new {@code ProcessAlreadyStartedException}.
	 * @param hub the hub id
	 * @param processId the process id, or {@code null} if no single process is affected
	 * @param message the detail message, which describes the problem and its remedy
	 */
	public ProcessAlreadyStartedException(String hub, @Nullable String processId, String message) {
		super(hub, processId, message);
	}

	/**
	 * Create a new {@code ProcessAlreadyStartedException} with a cause.
	 * @param hub the hub id
	 * @param processId the process id, or {@code null} if no single process is affected
	 * @param message the detail message, which describes the problem and its remedy
	 * @param cause the cause, or {@code null} if there is none
	 */
	public ProcessAlreadyStartedException(String hub, @Nullable String processId, String message,
			@Nullable Throwable cause) {
		super(hub, processId, message, cause);
	}

}
