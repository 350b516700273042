/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The SQL that differs between the supported databases. For internal use by the store,
 * its migration and its auto-configuration.
 */
public sealed interface Dialect permits StandardDialect, InnodbDialect {

	/**
	 * Return the dialect of a connection.
	 * @throws IllegalStateException if the database is not supported
	 */
	static Dialect of(Connection connection) throws SQLException {
		DatabaseMetaData database = connection.getMetaData();
		String product = String.valueOf(database.getDatabaseProductName());
		return switch (product) {
			case "PostgreSQL" -> PostgresqlDialect.INSTANCE;
			// The MySQL driver reports MariaDB as MySQL
			case "MySQL", "MariaDB" -> database.getDatabaseProductVersion().contains("MariaDB")
					? MariadbDialect.INSTANCE : MysqlDialect.INSTANCE;
			case "H2" -> H2Dialect.INSTANCE;
			default -> throw new IllegalStateException("The store does not support " + product);
		};
	}

	static Dialect of(JdbcTemplate jdbc) {
		return Objects.requireNonNull(jdbc.execute((Connection connection) -> of(connection)));
	}

	/**
	 * Return Spring Boot's id of the database, such as {@code postgresql}.
	 */
	String vendor();

	/**
	 * Return an expression for the milliseconds since 1970-01-01 UTC that is independent
	 * of the time zone of the session.
	 */
	String currentTimeMillis();

	/**
	 * Return whether a statement has failed because of a lock timeout or of
	 * {@code NOWAIT}.
	 */
	default boolean isLockFailure(Throwable failure) {
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			if (cause instanceof SQLException error && isLockError(error)) {
				return true;
			}
		}
		return false;
	}

	boolean isLockError(SQLException error);

	/**
	 * Convert a lock timeout to a value that the database accepts, in its own unit.
	 */
	int lockTimeout(int millis);

	/**
	 * Return the statements for the lock timeout of a session, or {@code null} if the
	 * timeout can be set for one transaction.
	 */
	@Nullable SessionSetting sessionLockTimeout();

	/**
	 * Set the shortest practical lock timeout within a transaction of the application.
	 * @return the action that restores the timeout of the application
	 */
	Reset shortenLockTimeout(JdbcTemplate jdbc);

	/**
	 * Return a reference to a table that makes the database use the given index. Without
	 * such a hint, InnoDB may scan the whole table, and wait for each row that another
	 * transaction has locked.
	 */
	String usingIndex(String table, String index);

	/**
	 * Return a reference to a table that keeps the database from using the given index.
	 */
	String ignoringIndex(String table, String index);

	/**
	 * Return the sort key that lets the database read a range of an index in its order.
	 * @param constant the leading columns of the index, which the query compares for
	 * equality
	 * @param varying the remaining columns
	 */
	String indexOrder(String constant, String varying);

	/**
	 * Return the beginning of a query that ends with {@link #skipLocked()}.
	 */
	String selectSkippingLocked();

	/**
	 * Return the clause that locks the rows which no other transaction has locked.
	 */
	String skipLocked();

	/**
	 * Return the clause, possibly empty, with which a query sees a row that an insert of
	 * the same transaction has just collided with.
	 */
	String readAfterCollision();

	/**
	 * Return the clause that makes an insert skip a duplicate key, or {@code null} if the
	 * database has none.
	 * @param target the columns of the unique index in parentheses, with its condition
	 * @param anyColumn a column of the table that is in no index
	 */
	@Nullable String skipDuplicate(String target, String anyColumn);

	/**
	 * Delete rows by the column {@code ID}, and lock no others. For an {@code IN} list,
	 * InnoDB may scan the table despite an index hint.
	 */
	void deleteByIds(JdbcTemplate jdbc, String table, List<Long> ids);

	/**
	 * Return the size in bytes of the largest statement that the server accepts.
	 */
	long packetLimit(JdbcTemplate jdbc);

	/**
	 * A numeric setting of a session.
	 *
	 * @param query the query for the current value
	 * @param assignment the statement that changes the setting, without the value
	 */
	record SessionSetting(String query, String assignment) {
	}

	/**
	 * Restores a setting.
	 */
	interface Reset extends AutoCloseable {

		@Override
		void close();

	}

}
