/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

/**
 * Thrown by a store when a commit contains a {@linkplain HandledMessage#required()
 * required} message that the store does not have. No part of that commit is applied.
 *
 * @since 0.1.0
 */
public class MissingMessageException extends EntryRefusedException {

	private static final long serialVersionUID = 1L;

	/**
	 * Create a new {@code MissingMessageException}.
	 * @param id the id of the message
	 */
	public MissingMessageException(long id) {
		super("The handled message %d has been deleted, or the database has lost it".formatted(id), null);
	}

}
