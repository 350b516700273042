/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.util.function.Consumer;

import io.processhub.process.StateProjection;

/**
 * The projections of a process type, together with the application's transactions in
 * which they run.
 *
 * @param rows delegates to the application's projections
 * @param transactions runs a task on the calling thread, in a new transaction
 */
public record Projection(StateProjection<Object> rows, Consumer<Runnable> transactions) {

	/**
	 * The name of the transactions that the hub begins for projections.
	 */
	public static final String TRANSACTION_NAME = "processhub.projection";

	public static final String NO_TRANSACTION = "A StateProjection needs a primary transaction manager for the DataSource of the process store";

	public void inTransaction(Runnable task) {
		this.transactions.accept(task);
	}
}
