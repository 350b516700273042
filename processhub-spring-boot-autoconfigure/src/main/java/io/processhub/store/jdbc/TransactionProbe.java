/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.datasource.ConnectionHolder;

/**
 * Asks a database about one transaction. The default methods are for a database that has
 * no means of its own to answer.
 */
interface TransactionProbe {

	/**
	 * Check that the database has not rolled the transaction back since this probe was
	 * created. Called once, after the last statement of the application.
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
	 * Write rows of the store in the transaction.
	 * @param write writes the rows
	 * @param writeAndTrack writes the rows as well, and returns a query for whether they
	 * are still there, or {@code null} if no row has changed
	 */
	default void write(Runnable write, Supplier<@Nullable BooleanSupplier> writeAndTrack) {
		write.run();
	}

	/**
	 * Called before a rollback to a savepoint that undoes all writes of the store.
	 */
	default void writesUndone() {
	}

	/**
	 * Start to probe the transaction of a connection. A failure is reported by
	 * {@link #verify()}, so that the transaction still gets an outcome, which is a
	 * rollback.
	 */
	static TransactionProbe start(ConnectionHolder holder) {
		try {
			return forDatabase(holder);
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

	private static TransactionProbe forDatabase(ConnectionHolder holder) throws SQLException {
		Connection connection = holder.getConnection();
		return switch (connection.getMetaData().getDatabaseProductName()) {
			case "PostgreSQL" -> new PostgresqlTransactionProbe(connection);
			case "MySQL", "MariaDB" -> new MysqlTransactionProbe(holder);
			default -> new TransactionProbe() {
			};
		};
	}

}
