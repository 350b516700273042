/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import org.jspecify.annotations.Nullable;

/**
 * Thrown by a {@link ProcessStore} when a request can never succeed, however often it is
 * retried, for example because the table is missing. Operations that wait for the request
 * fail with this exception as their cause. After any other exception, the request is
 * retried.
 *
 * @since 0.1.0
 */
public class StoreRefusedException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	/**
	 * Create a new {@code StoreRefusedException}.
	 * @param message why the store refuses the request
	 * @param cause the error of the database, or {@code null} if there is none
	 */
	public StoreRefusedException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

}
