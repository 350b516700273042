/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import javax.sql.DataSource;

/**
 * Provides the {@link TransactionWatch} of each transaction that the store joins.
 */
record TransactionWatches(TransactionMarkers markers, ReplicationWaits waits, ReplicationBarrier barrier) {

	/**
	 * Return the watch of the current transaction, and start it if necessary.
	 * @param bound the data source to which the connection of the transaction is bound
	 */
	TransactionWatch of(DataSource bound) {
		return TransactionWatch.of(bound, this);
	}

}
