/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

/**
 * A transaction of the application that is open on the calling thread, and in which
 * durable messages can take part.
 *
 * @since 0.1.0
 */
public interface MessageTransaction {

	/**
	 * Called when the transaction of a task has just begun, so that the store can detect
	 * a rollback that precedes its first write.
	 */
	void beginTask();

	/**
	 * Add a message as part of the transaction, unless its idempotency key already
	 * exists.
	 * @param hub the hub id
	 * @param message the message
	 * @return a stage that completes as {@link StoreTransaction#end()} does
	 */
	CompletionStage<Boolean> add(String hub, NewMessage message);

	/**
	 * Remove a message and add its outcome as part of the transaction.
	 * @param hub the hub id
	 * @param message the message
	 * @return a stage that completes as {@link StoreTransaction#end()} does, or
	 * {@code null} if the message has already been handled or deleted
	 */
	@Nullable CompletionStage<Boolean> complete(String hub, CompletedMessage message);

	/**
	 * Delete a delayed message as part of the transaction.
	 * @param hub the hub id
	 * @param key the idempotency key of the message
	 * @return whether there was such a message
	 * @see MessageStore#cancel
	 */
	boolean cancel(String hub, String key);

	/**
	 * Run an action if the transaction is rolled back to a savepoint that was set before
	 * this call.
	 * @param action runs on the thread of the transaction, and does not use the store
	 */
	void onSavepointRollback(Runnable action);

	/**
	 * Return the name of the transaction. For a declarative transaction, that is the name
	 * of the transactional class and method.
	 * @return the name, or {@code null} if the transaction has none
	 */
	@Nullable String name();

}
