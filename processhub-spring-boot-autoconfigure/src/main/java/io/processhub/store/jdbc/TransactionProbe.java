/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * Queries a database about the status of one transaction, to detect rollbacks and commits
 * that the transaction manager does not know of. The default methods are for databases
 * that cannot be queried for that.
 */
interface TransactionProbe {

	/**
	 * Start observing a transaction that has just begun. If that fails, the exception is
	 * thrown later, by {@link #verify()}.
	 */
	default void begin() {
	}

	/**
	 * Called before each write of the store in the transaction. Starts observing the
	 * transaction, unless {@link #begin()} has already done so.
	 * @throws SQLException if the database has rolled the transaction back
	 */
	default void beforeWrite() throws SQLException {
	}

	/**
	 * Try to combine an update with the check before the commit, in one statement.
	 * @param update receives the expressions for its {@code RETURNING} clause, and
	 * returns the value of the first, or {@code null} if no row has matched
	 * @return whether a row was updated
	 */
	default boolean writeWithCheck(Function<String, @Nullable String> update) {
		return false;
	}

	/**
	 * Set an idle timeout for this transaction, if the database supports one. If this
	 * node becomes unresponsive, the locked row of a process would otherwise block its
	 * failover until the database notices that the connection is dead.
	 * @throws SQLException if the database has rolled the transaction back
	 */
	default void limitIdleTime() throws SQLException {
	}

	default void savepoint(Object savepoint) {
	}

	default void savepointRollback(Object savepoint) {
	}

	/**
	 * Called when the transaction is about to commit or roll back. The state of a process
	 * may be written afterwards, and listeners and projections may still run.
	 * @throws SQLException if the transaction must not be committed
	 */
	default void beforeCompletion() throws SQLException {
	}

	/**
	 * Called before a write after which no application code runs in the transaction.
	 */
	default void beforeLastWrite() {
	}

	/**
	 * Check that the database has not rolled the transaction back since the observation
	 * began. Called once, after the last statement of the application.
	 * @throws SQLException if the transaction must not be committed
	 */
	default void verify() throws SQLException {
	}

	/**
	 * Return whether the database confirms that the transaction was rolled back. Called
	 * if the transaction manager has not reported a commit, and only after a rollback on
	 * the connection has succeeded, which proves that the connection still works.
	 * @param reported the outcome according to the transaction manager
	 */
	default boolean confirmsRollback(TransactionOutcome reported) throws SQLException {
		return reported == TransactionOutcome.ROLLED_BACK;
	}

	/**
	 * Return whether the database has implicitly committed writes of the store, for
	 * example because of a DDL statement. Called before the transaction has completed.
	 */
	default boolean hasCommittedWrites() throws SQLException {
		return false;
	}

	/**
	 * Clean up after the transaction has been rolled back.
	 * @return whether an earlier implicit commit has included writes of the store
	 */
	default boolean afterRollback() throws SQLException {
		return false;
	}

	/**
	 * Create the probe for the transaction of a connection. If that fails, the returned
	 * probe throws the failure from {@link #verify()}, so that the transaction is rolled
	 * back and its outcome is known.
	 */
	static TransactionProbe start(Connection connection, TransactionMarkers markers) {
		try {
			return forDatabase(connection, markers);
		}
		catch (SQLException ex) {
			return new TransactionProbe() {

				@Override
				public void verify() throws SQLException {
					throw ex;
				}

			};
		}
	}

	private static TransactionProbe forDatabase(Connection connection, TransactionMarkers markers) throws SQLException {
		return switch (connection.getMetaData().getDatabaseProductName()) {
			case "PostgreSQL" -> new PostgresqlTransactionProbe(connection);
			case "MySQL", "MariaDB" -> new MysqlTransactionProbe(connection, markers);
			case "H2" -> new H2TransactionProbe(connection, markers);
			default -> new TransactionProbe() {
			};
		};
	}

}
