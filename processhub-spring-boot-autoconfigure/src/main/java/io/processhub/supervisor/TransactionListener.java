/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import org.jspecify.annotations.Nullable;

/**
 * Receives the events of the application's read-write transactions, on the thread of each
 * transaction. The name of a declarative transaction is the qualified name of its method.
 */
public interface TransactionListener {

	/**
	 * A listener that ignores all events.
	 */
	TransactionListener NONE = new TransactionListener() {
	};

	/**
	 * A transaction is about to begin.
	 * @param name the name of the transaction, which may be empty
	 */
	default void beforeBegin(String name) {
	}

	/**
	 * A transaction has begun. Must not throw.
	 * @param name the name of the transaction, which may be empty
	 */
	default void afterBegin(String name) {
	}

	/**
	 * Called inside the transaction when the method that has begun it has returned or
	 * thrown. An exception from this listener rolls the transaction back.
	 * @param value the result of the method, without an asynchronous wrapper
	 */
	default void afterMethod(String name, @Nullable Object value, @Nullable Throwable error) {
	}

	/**
	 * Called before the commit, when the method that has begun a transaction has
	 * returned. Not called if the commit may change the return value, so the caller of
	 * the method receives exactly this value.
	 * @param name the qualified name of the method
	 * @param bean the proxy on which the method was called
	 * @param value the return value
	 */
	default void afterReturn(String name, Object bean, @Nullable Object value) {
	}

	/**
	 * Return whether a method is the current handler, and has returned a reactive value
	 * to which the hub would subscribe in order to handle the message.
	 * @param name the qualified name of the method
	 * @param value the return value
	 */
	default boolean isWorkOfHandler(String name, Object value) {
		return false;
	}

	/**
	 * Return whether a method is the task that the calling thread is running.
	 * @param name the qualified name of the method
	 */
	default boolean isCurrentTask(String name) {
		return false;
	}

	/**
	 * A transaction is about to commit. An exception rolls it back.
	 * @param name the name of the transaction, which may be empty
	 */
	default void beforeCommit(String name) {
	}

	/**
	 * A transaction has been rolled back, or its rollback has failed.
	 * @param name the name of the transaction, which may be empty
	 */
	default void afterRollback(String name) {
	}

}
