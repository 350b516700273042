/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.util.concurrent.CompletionStage;

/**
 * A transaction that the application has open on the thread that asks, and that a state
 * can be part of.
 *
 * @since 0.1.0
 */
public interface StoreTransaction {

	/**
	 * Save a state as part of the transaction.
	 * @param hub the hub id
	 * @param save the state
	 * @return {@code false} if the entry has another epoch, or was removed
	 */
	boolean save(String hub, StateSave save);

	/**
	 * Save a state and its messages as part of the transaction. Needed only if the store
	 * has {@link ProcessStore#messages() messages}.
	 * @param hub the hub id
	 * @param commit the state and its messages
	 * @return {@code false} if the entry has another epoch, or was removed
	 */
	default boolean saveWithMessages(String hub, StateCommit commit) {
		throw new UnsupportedOperationException("This store has no messages");
	}

	/**
	 * Return what becomes of what is saved in the transaction now. Called in the
	 * transaction, before the state is saved.
	 * @return completes when the transaction has ended, with whether that has committed:
	 * {@code false}, too, if it was rolled back to a savepoint from before; fails if it
	 * is not known
	 */
	CompletionStage<Boolean> end();

}
