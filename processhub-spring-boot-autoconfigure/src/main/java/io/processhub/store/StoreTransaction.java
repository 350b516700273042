/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.util.concurrent.CompletionStage;

/**
 * A transaction of the application that is open on the calling thread, and in which state
 * can be saved.
 *
 * @since 0.1.0
 */
public interface StoreTransaction {

	/**
	 * Called when the transaction has just begun, before the application has run a
	 * statement in it. Not called for a transaction that is joined later. If the database
	 * rolls the transaction back without the application noticing, the implementation
	 * must make the commit fail. That applies to rollbacks after this call or, if this
	 * method is not called, after the first save.
	 */
	default void begin() {
	}

	/**
	 * Save state as part of the transaction.
	 * @param hub the hub id
	 * @param save the state
	 * @return {@code false} if the entry has another epoch, or was removed
	 */
	boolean save(String hub, StateSave save);

	/**
	 * Save state and its message changes as part of the transaction. Required only if the
	 * store supports {@link ProcessStore#messages() durable messages}.
	 * @param hub the hub id
	 * @param commit the state and its message changes
	 * @return {@code false} if the entry has another epoch, or was removed
	 */
	default boolean saveWithMessages(String hub, StateCommit commit) {
		throw new UnsupportedOperationException("This store has no messages");
	}

	/**
	 * Return whether the writes that are made after this call will be committed. Called
	 * inside the transaction, before the state is saved.
	 * @return completes when the transaction has ended: with {@code true} only if the
	 * database has committed, with {@code false} only if it certainly has not or has
	 * rolled back to an earlier savepoint, and exceptionally if the outcome is unknown
	 */
	CompletionStage<Boolean> end();

}
