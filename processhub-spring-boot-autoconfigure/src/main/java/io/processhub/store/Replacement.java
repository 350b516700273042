/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

/**
 * The callbacks of a message that replaces the one with the same key. Neither method
 * blocks.
 *
 * @since 0.1.0
 * @see MessageStore#prepareReplacement
 */
public interface Replacement {

	/**
	 * Return whether a stored message only loses its key instead of being deleted. That
	 * applies to a running task which submits its own successor.
	 * @param id the id of the message that has the key
	 * @return whether the message stays
	 */
	boolean spares(long id);

	/**
	 * Report the deletion of a waiting message, which a node may already have read. Must
	 * be called before the commit is reported.
	 * @param id the message id
	 */
	void onDeleted(long id);

}
