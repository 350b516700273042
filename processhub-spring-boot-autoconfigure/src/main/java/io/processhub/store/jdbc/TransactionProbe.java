/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * Queries a database about the status of one transaction. The default methods are for
 * databases that offer no way to do so.
 */
interface TransactionProbe {

	/**
	 * Observe a transaction that has just begun. A failure is reported by
	 * {@link #verify()}.
	 */
	default void begin() {
	}

	/**
	 * Called before the store writes in the transaction. Starts the observation, unless
	 * {@link #begin()} has.
	 * @throws SQLException if the database has rolled the transaction back
	 */
	default void beforeWrite() throws SQLException {
	}

	default void savepoint(Object savepoint) {
	}

	default void savepointRollback(Object savepoint) {
	}

	/**
	 * Check that the database has not rolled the transaction back since the observation
	 * began. Called once, after the last statement of the application.
	 * @throws SQLException if the transaction must not be committed
	 */
	default void verify() throws SQLException {
	}

	/**
	 * Return whether the database confirms that a transaction which was not reported as
	 * committed has been rolled back. Called after the connection has accepted a
	 * rollback, which proves that it works.
	 * @param reported the outcome according to the transaction manager
	 */
	default boolean confirmsRollback(TransactionOutcome reported) throws SQLException {
		return reported == TransactionOutcome.ROLLED_BACK;
	}

	/**
	 * Return whether an implicit commit has included writes of the store, while the
	 * transaction is still open.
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
	 * Start to probe the transaction of a connection. A failure is reported by
	 * {@link #verify()}, so that the transaction still gets an outcome, which is a
	 * rollback.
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
