/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import org.jspecify.annotations.Nullable;

/**
 * Receives the events of the application's read-write transactions, on the thread of each
 * transaction.
 */
public interface TransactionListener {

	/**
	 * A listener that ignores all events.
	 */
	TransactionListener NONE = new TransactionListener() {
	};

	/**
	 * Wait until the transaction around the current handler may take a connection. Also
	 * called for read-only transactions.
	 * @param poolSize the size of the connection pool
	 * @return the action that ends the reservation, or {@code null} if none was needed
	 */
	default @Nullable Runnable reserveConnection(TransactionOrigin origin, int poolSize) {
		return null;
	}

	/**
	 * The transaction of a method is about to take a connection. Also called for
	 * read-only transactions. May block.
	 * @param share the part of the pool that tasks may use
	 */
	default void beforeConnect(TransactionOrigin origin, TaskConnections share) {
	}

	/**
	 * The wait that began with {@link #beforeConnect} has ended. Must not throw.
	 * @param poolExhausted whether the wait has timed out because all connections were in
	 * use
	 */
	default void afterConnect(TransactionOrigin origin, boolean poolExhausted) {
	}

	/**
	 * A transaction is about to begin.
	 */
	default void beforeBegin(TransactionOrigin origin) {
	}

	/**
	 * A transaction has begun. Must not throw.
	 */
	default void afterBegin(TransactionOrigin origin) {
	}

	/**
	 * Called inside the transaction, even a read-only one, before the method that has
	 * begun it is invoked. An exception prevents the invocation.
	 */
	default void beforeMethod(TransactionOrigin origin) {
	}

	/**
	 * Called inside the transaction when the method that has begun it has returned or
	 * thrown. An exception from this listener rolls the transaction back.
	 * @param value the result of the method, without an asynchronous wrapper
	 */
	default void afterMethod(TransactionOrigin origin, @Nullable Object value, @Nullable Throwable error) {
	}

	/**
	 * Called before the commit, when the method that has begun a transaction has
	 * returned. Not called if the commit may change the return value, so the caller of
	 * the method receives exactly this value.
	 * @param bean the proxy on which the method was called
	 * @param value the return value
	 */
	default void afterReturn(TransactionOrigin origin, Object bean, @Nullable Object value) {
	}

	/**
	 * Return whether a method is the current handler, and has returned a reactive value
	 * to which the hub would subscribe in order to handle the message.
	 * @param value the return value
	 */
	default boolean isWorkOfHandler(TransactionOrigin origin, Object value) {
		return false;
	}

	/**
	 * Return whether a method is the current handler of an atomic process.
	 */
	default boolean isAtomicHandler(TransactionOrigin origin) {
		return false;
	}

	/**
	 * Return whether a method is the task that the calling thread is running.
	 */
	default boolean isCurrentTask(TransactionOrigin origin) {
		return false;
	}

	/**
	 * A transaction is about to commit. An exception rolls it back.
	 */
	default void beforeCommit(TransactionOrigin origin) {
	}

	/**
	 * A transaction has been rolled back, or its rollback has failed.
	 */
	default void afterRollback(TransactionOrigin origin) {
	}

}
