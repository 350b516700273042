/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

/**
 * What the transactions of a handler mean for its changes to the state.
 *
 * @since 0.1.0
 */
public enum TransactionResult {

	/**
	 * The changes stay: they have been committed, or were not part of a transaction.
	 */
	KEPT,

	/**
	 * The transaction around the handler has rolled back, and the changes with it.
	 */
	ROLLED_BACK,

	/**
	 * A transaction with the state may or may not have committed. The instance has been
	 * fenced, and the next one reads the row.
	 */
	UNKNOWN

}
