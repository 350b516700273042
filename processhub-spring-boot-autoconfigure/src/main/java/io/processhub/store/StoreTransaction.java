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
	 * statement in it. Not called if the process joins a transaction that is already in
	 * progress.
	 * <p>
	 * A database can roll a transaction back without the application noticing. The
	 * implementation must detect that and make the commit fail. It must watch for such a
	 * rollback from this call on or, if this method is not called, from the first save
	 * on.
	 */
	void begin();

	/**
	 * Called before a save that is directly followed by the commit. Apart from the flush
	 * of a persistence context, no application code can cause a rollback of that save.
	 */
	void beforeLastSave();

	/**
	 * Save state as part of the transaction.
	 * @param hub the hub id
	 * @param save the state
	 * @return {@code false} if the entry has another epoch, or was removed
	 */
	boolean save(String hub, StateSave save);

	/**
	 * Save state and its message changes as part of the transaction.
	 * @param hub the hub id
	 * @param commit the state and its message changes
	 * @return {@code false} if the entry has another epoch, or was removed
	 */
	boolean saveWithMessages(String hub, StateCommit commit);

	/**
	 * Return a stage that reports whether the writes after this call were committed.
	 * Called inside the transaction, before the state is saved.
	 * @return a stage that completes when the transaction has ended. Its result is
	 * {@code true} only if the database has committed. It is {@code false} only if the
	 * database has certainly not committed, or has rolled back to a savepoint from before
	 * this call. The stage completes exceptionally if the outcome is unknown
	 */
	CompletionStage<Boolean> end();

}
