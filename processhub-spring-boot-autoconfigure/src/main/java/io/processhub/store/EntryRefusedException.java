/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import org.jspecify.annotations.Nullable;

/**
 * Thrown by a {@link ProcessStore} when a request can never succeed because of one of the
 * processes in it, for example because a state is too long for its column. The request is
 * retried without that process.
 *
 * @since 0.1.0
 */
public class EntryRefusedException extends StoreRefusedException {

	private static final long serialVersionUID = 1L;

	/**
	 * Create a new {@code EntryRefusedException}.
	 * @param message the reason why the entry is refused
	 * @param cause the error of the database, or {@code null} if there is none
	 */
	public EntryRefusedException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

}
