/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a process is started in a hub with guided (manual) placement, and
 * {@link StartOptions#childMapping()} does not specify its node.
 *
 * @since 0.1.0
 */
public class MissingChildMappingException extends ProcessHubException {

	private static final long serialVersionUID = 1L;

	/**
	 * Create a new {@code MissingChildMappingException}.
	 * @param hub the hub id
	 * @param processId the process id, or {@code null} if no single process is affected
	 * @param message the detail message, which describes the problem and its remedy
	 */
	public MissingChildMappingException(String hub, @Nullable String processId, String message) {
		super(hub, processId, message);
	}

	/**
	 * Create a new {@code MissingChildMappingException} with a cause.
	 * @param hub the hub id
	 * @param processId the process id, or {@code null} if no single process is affected
	 * @param message the detail message, which describes the problem and its remedy
	 * @param cause the cause, or {@code null} if there is none
	 */
	public MissingChildMappingException(String hub, @Nullable String processId, String message,
			@Nullable Throwable cause) {
		super(hub, processId, message, cause);
	}

}
