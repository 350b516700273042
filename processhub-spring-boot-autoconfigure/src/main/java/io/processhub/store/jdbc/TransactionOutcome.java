/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import org.springframework.transaction.support.TransactionSynchronization;

/**
 * The outcome of a transaction in the database.
 */
enum TransactionOutcome {

	/**
	 * The database has committed.
	 */
	COMMITTED,

	/**
	 * The database has not committed, and never will.
	 */
	ROLLED_BACK,

	/**
	 * The database may have committed.
	 */
	UNKNOWN;

	/**
	 * Return the outcome that a transaction manager reports.
	 * @param status the status passed to
	 * {@link TransactionSynchronization#afterCompletion(int)}
	 */
	static TransactionOutcome of(int status) {
		return switch (status) {
			case TransactionSynchronization.STATUS_COMMITTED -> COMMITTED;
			case TransactionSynchronization.STATUS_ROLLED_BACK -> ROLLED_BACK;
			default -> UNKNOWN;
		};
	}

}
