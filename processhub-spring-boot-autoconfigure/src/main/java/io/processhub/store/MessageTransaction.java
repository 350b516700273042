/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.util.concurrent.CompletionStage;

/**
 * A transaction that the application has open on the thread that asks, and that durable
 * messages can be part of.
 *
 * @since 0.1.0
 */
public interface MessageTransaction {

	/**
	 * Add a message as part of the transaction, unless its key is there.
	 * @param hub the hub id
	 * @param message the message
	 * @return completes as {@link StoreTransaction#end()} does
	 */
	CompletionStage<Boolean> add(String hub, NewMessage message);

	/**
	 * Let somebody take part in the end of the transaction, unless an equal one does.
	 * @param participant is called on the thread of the transaction
	 */
	void enlist(Participant participant);

	/**
	 * Takes part in the end of a transaction.
	 */
	interface Participant {

		/**
		 * Write what is still to be part of it. An exception rolls it back.
		 */
		void beforeCommit();

		/**
		 * It was rolled back, or its commit has failed.
		 */
		void notCommitted();

	}

}
