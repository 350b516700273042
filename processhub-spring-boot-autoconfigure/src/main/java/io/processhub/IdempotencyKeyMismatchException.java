/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when the {@linkplain ProcessReference#withIdempotencyKey(String) idempotency
 * key} of a call has already been used with another method or other arguments. The call
 * has not been handled.
 *
 * @since 0.1.0
 */
public class IdempotencyKeyMismatchException extends ProcessHubException {

	private static final long serialVersionUID = 1L;

	/**
	 * Create a new {@code IdempotencyKeyMismatchException}.
	 * @param hub the hub id
	 * @param processId the process id
	 * @param message the detail message
	 */
	public IdempotencyKeyMismatchException(String hub, @Nullable String processId, String message) {
		super(hub, processId, message);
	}

}
