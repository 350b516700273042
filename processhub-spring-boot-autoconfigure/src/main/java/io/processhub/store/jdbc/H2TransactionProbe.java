/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * {@link TransactionProbe} for H2.
 */
final class H2TransactionProbe extends MarkerTransactionProbe {

	H2TransactionProbe(Connection connection, TransactionMarkers markers) throws SQLException {
		super(connection, markers);
	}

	@Override
	boolean increment(long writes) throws SQLException {
		return this.markers.increment(this.connection, this.id, writes);
	}

	/**
	 * Always assume a rollback to a savepoint. H2 keeps no record of rollbacks, so a
	 * rollback after a deadlock cannot be distinguished from one to a savepoint.
	 */
	@Override
	boolean hasRolledBackToSavepoint() {
		return true;
	}

}
