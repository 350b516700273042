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
 * {@link TransactionProbe} for PostgreSQL, at the cost of one statement per commit. After
 * a failed statement, PostgreSQL rejects all others and answers {@code COMMIT} with a
 * rollback, which its driver does not report. The probe therefore runs a query before the
 * commit, which fails in such a transaction. That query reads the transaction id, so that
 * the outcome can be looked up if the commit fails.
 */
final class PostgresqlTransactionProbe implements TransactionProbe {

	private final Connection connection;

	private @Nullable String transactionId;

	PostgresqlTransactionProbe(Connection connection) {
		this.connection = connection;
	}

	@Override
	public void verify() throws SQLException {
		this.transactionId = query("SELECT txid_current()");
	}

	@Override
	public boolean confirmsRollback(TransactionOutcome reported) throws SQLException {
		return this.transactionId != null && "aborted".equals(query("SELECT txid_status(" + this.transactionId + ")"));
	}

	private @Nullable String query(String sql) throws SQLException {
		try (Statement statement = this.connection.createStatement(); ResultSet result = statement.executeQuery(sql)) {
			return result.next() ? result.getString(1) : null;
		}
	}

}
