/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a process is currently unreachable, because its node has left, is
 * unresponsive or uses an incompatible protocol version, or because the process has
 * failed permanently after too many crashes. The message may still have been handled, for
 * example if the outcome of its transaction is unknown. If a retry cannot succeed, the
 * exception is a {@link NonTransientProcessException}.
 *
 * @since 0.1.0
 */
public class ProcessUnavailableException extends ProcessHubException {

	private static final long serialVersionUID = 1L;

	/**
	 * Create a new {@code ProcessUnavailableException}.
	 * @param hub the hub id
	 * @param processId the process id, or {@code null} if no single process is affected
	 * @param message the detail message, which describes the problem and its remedy
	 */
	public ProcessUnavailableException(String hub, @Nullable String processId, String message) {
		super(hub, processId, message);
	}

	/**
	 * Create a new {@code ProcessUnavailableException} with a cause.
	 * @param hub the hub id
	 * @param processId the process id, or {@code null} if no single process is affected
	 * @param message the detail message, which describes the problem and its remedy
	 * @param cause the cause, or {@code null} if there is none
	 */
	public ProcessUnavailableException(String hub, @Nullable String processId, String message,
			@Nullable Throwable cause) {
		super(hub, processId, message, cause);
	}

}
