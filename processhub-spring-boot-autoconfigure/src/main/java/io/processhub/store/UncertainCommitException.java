/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

/**
 * Thrown by a {@link MessageStore} if it is unknown whether messages were added. The
 * messages may have been handled and deleted in the meantime, so only those with an
 * idempotency key can safely be added again.
 *
 * @since 0.1.0
 */
public class UncertainCommitException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	/**
	 * Create a new {@code UncertainCommitException}.
	 * @param cause the failure of the commit
	 */
	public UncertainCommitException(Throwable cause) {
		super("The database did not confirm the commit", cause);
	}

}
