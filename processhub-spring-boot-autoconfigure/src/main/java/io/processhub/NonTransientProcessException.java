/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a retry would fail in the same way until the cause is corrected, for
 * example because a call has made the state too large to be saved, or because the process
 * has failed permanently. Exclude this exception when you retry after a
 * {@link ProcessUnavailableException}. A web application responds to it with status 500.
 *
 * @since 0.1.0
 */
public class NonTransientProcessException extends ProcessUnavailableException {

	private static final long serialVersionUID = 1L;

	/**
	 * Create a new {@code NonTransientProcessException}.
	 * @param hub the hub id
	 * @param processId the process id, or {@code null} if no single process is affected
	 * @param message the detail message, which describes the problem and its remedy
	 * @param cause the cause, or {@code null} if there is none
	 */
	public NonTransientProcessException(String hub, @Nullable String processId, String message,
			@Nullable Throwable cause) {
		super(hub, processId, message, cause);
	}

}
