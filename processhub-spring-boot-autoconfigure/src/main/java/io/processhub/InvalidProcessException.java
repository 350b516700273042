/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a request is invalid, because an id is empty, too long or duplicated, or
 * because its options conflict with the strategies of the hub.
 *
 * @since 0.1.0
 */
public class InvalidProcessException extends ProcessHubException {

	private static final long serialVersionUID = 1L;

	/**
	 * Create a new {@code InvalidProcessException}.
	 * @param hub the hub id
	 * @param processId the process id, or {@code null} if no single process is affected
	 * @param message the detail message, which describes the problem and its remedy
	 */
	public InvalidProcessException(String hub, @Nullable String processId, String message) {
		super(hub, processId, message);
	}

	/**
	 * Create a new {@code InvalidProcessException} with a cause.
	 * @param hub the hub id
	 * @param processId the process id, or {@code null} if no single process is affected
	 * @param message the detail message, which describes the problem and its remedy
	 * @param cause the cause, or {@code null} if there is none
	 */
	public InvalidProcessException(String hub, @Nullable String processId, String message, @Nullable Throwable cause) {
		super(hub, processId, message, cause);
	}

}
