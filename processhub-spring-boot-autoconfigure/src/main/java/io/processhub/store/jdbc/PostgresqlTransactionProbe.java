/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ReflectionUtils;

/**
 * {@link TransactionProbe} for PostgreSQL, at the cost of at most one statement per
 * commit. After a failed statement, PostgreSQL rejects all others and answers
 * {@code COMMIT} with a rollback, which its driver does not report. The probe therefore
 * runs a query before the commit, which fails in such a transaction. That query reads the
 * transaction id, so that the outcome can be looked up if the commit fails. The query
 * also {@linkplain #limitIdleTime() limits the idle time}, because the state of a process
 * is written next. A statement that fails after the query is detected from the
 * transaction status that the server sends to the driver with each response.
 * <p>
 * If that status shows no failure and the store has not locked a row yet, the query is
 * postponed, so that the update of the state can return its result.
 */
final class PostgresqlTransactionProbe implements TransactionProbe {

	/**
	 * Sets the timeout until the end of the transaction, unless the application has one.
	 */
	private static final String LIMIT_IDLE_TIME = "CASE WHEN CURRENT_SETTING('idle_in_transaction_session_timeout') = '0' "
			+ "THEN SET_CONFIG('idle_in_transaction_session_timeout', '" + ReadCommittedTransactions.MAX_IDLE_MILLIS
			+ "', TRUE) END";

	private static final String EXPRESSIONS = "txid_current(), " + LIMIT_IDLE_TIME + ", "
			+ ReplicationWaits.ENABLE_WARNINGS;

	private static final @Nullable Method TRANSACTION_STATE = findTransactionState();

	private final Connection connection;

	private @Nullable String transactionId;

	private boolean idleTimeLimited;

	private boolean written;

	private boolean postponed;

	PostgresqlTransactionProbe(Connection connection) {
		this.connection = connection;
	}

	@Override
	public void limitIdleTime() throws SQLException {
		if (!this.idleTimeLimited) {
			query("SELECT " + LIMIT_IDLE_TIME);
			this.idleTimeLimited = true;
		}
	}

	@Override
	public void beforeCompletion() throws SQLException {
		this.postponed = !this.written && (hasStatus("OPEN") || hasStatus("IDLE"));
		if (!this.postponed) {
			check();
		}
	}

	@Override
	public void beforeWrite() throws SQLException {
		this.written = true;
		if (this.postponed) {
			check();
		}
	}

	@Override
	public boolean writeWithCheck(Function<String, @Nullable String> update) {
		String id = this.postponed ? update.apply(EXPRESSIONS) : null;
		if (id != null) {
			this.transactionId = id;
			this.postponed = false;
		}
		return id != null;
	}

	private void check() throws SQLException {
		this.postponed = false;
		this.transactionId = query("SELECT " + EXPRESSIONS);
	}

	@Override
	public void verify() throws SQLException {
		if (this.transactionId == null || !hasStatus("OPEN")) {
			check();
		}
	}

	private boolean hasStatus(String status) throws SQLException {
		return TRANSACTION_STATE != null && this.connection.isWrapperFor(TRANSACTION_STATE.getDeclaringClass())
				&& status.equals(String.valueOf(ReflectionUtils.invokeMethod(TRANSACTION_STATE,
						this.connection.unwrap(TRANSACTION_STATE.getDeclaringClass()))));
	}

	private static @Nullable Method findTransactionState() {
		try {
			return Class.forName("org.postgresql.core.BaseConnection").getMethod("getTransactionState");
		}
		catch (ReflectiveOperationException | LinkageError ex) {
			return null;
		}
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
