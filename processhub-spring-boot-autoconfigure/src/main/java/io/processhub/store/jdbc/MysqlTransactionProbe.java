/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

import org.jspecify.annotations.Nullable;

/**
 * {@link TransactionProbe} for MySQL and MariaDB.
 */
final class MysqlTransactionProbe extends MarkerTransactionProbe {

	/**
	 * The session's rollback counters from just before the marker was inserted, or
	 * {@code null} if there is no marker yet or it was inserted when the transaction
	 * began.
	 */
	private @Nullable RollbackCounters counters;

	MysqlTransactionProbe(Connection connection, TransactionMarkers markers) throws SQLException {
		super(connection, markers);
	}

	@Override
	boolean increment(long writes) throws SQLException {
		return this.markers.incrementWithoutGapLock(this.connection, this.id, writes);
	}

	@Override
	void watchSavepoints() throws SQLException {
		this.counters = RollbackCounters.read(this.connection);
	}

	@Override
	public void savepointRollback(Object savepoint) {
		super.savepointRollback(savepoint);
		if (this.counters != null) {
			this.counters = this.counters.withKnownSavepointRollback();
		}
	}

	@Override
	boolean hasRolledBackToSavepoint() throws SQLException {
		return this.counters != null && this.counters.showSavepointRollbackOnly(this.connection);
	}

	/**
	 * Confirm a reported rollback only if the connection still has its original session.
	 * A driver with failover silently reconnects after it has lost the reply to
	 * {@code COMMIT}, so the transaction may have committed. A new session is recognized
	 * by its {@code Com_insert} counter, which is still 0.
	 */
	@Override
	public boolean confirmsRollback(TransactionOutcome reported) throws SQLException {
		if (reported != TransactionOutcome.ROLLED_BACK) {
			return false;
		}
		try (Statement statement = this.connection.createStatement();
				ResultSet result = statement.executeQuery("SHOW SESSION STATUS LIKE 'Com_insert'")) {
			return result.next() && result.getLong(2) > 0;
		}
	}

}
