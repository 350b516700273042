/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.ArgumentPreparedStatementSetter;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The rows with which a {@link MarkerTransactionProbe} marks open transactions. A
 * transaction deletes its marker before it commits, so other connections see a marker
 * only after an implicit commit.
 */
final class TransactionMarkers {

	private static final String BY_ID = " WHERE ID = ?";

	/**
	 * The age at which a marker counts as abandoned, which is longer than any transaction
	 * lasts.
	 */
	private static final Duration MAX_AGE = Duration.ofDays(1);

	private static final long PLACEHOLDER = -1;

	/**
	 * The update count of an {@code ON DUPLICATE KEY UPDATE} that has changed a row.
	 */
	private static final int UPDATED_BY_UPSERT = 2;

	private final DataSource database;

	private final String table;

	private final Clock clock;

	/**
	 * Create an accessor for the marker rows in the given table.
	 * @param database the data source for the store's own connections
	 */
	TransactionMarkers(DataSource database, String table, Clock clock) {
		this.database = database;
		this.table = table;
		this.clock = clock;
	}

	static String nextId() {
		return UUID.randomUUID().toString();
	}

	/**
	 * Insert a marker.
	 * @param writes the number of the store's writes in the transaction
	 */
	void insert(Connection connection, String id, long writes) throws SQLException {
		update(connection, insertStatement(), id, writes, this.clock.millis());
	}

	/**
	 * Make the current transaction write without an effect, so that its commit waits for
	 * a synchronous standby.
	 */
	void insertAndDelete(Connection connection, String id) throws SQLException {
		insert(connection, id, 0);
		delete(connection, id, 0);
	}

	private String insertStatement() {
		return "INSERT INTO " + this.table + " (ID, WRITES, STARTED_AT) VALUES (?, ?, ?)";
	}

	/**
	 * Increment the write count of a marker, provided that it has the given value.
	 * @return whether the marker exists, and had the given number of writes
	 */
	boolean increment(Connection connection, String id, long writes) throws SQLException {
		return update(connection, "UPDATE " + this.table + " SET WRITES = WRITES + 1" + BY_ID + " AND WRITES = ?", id,
				writes) == 1;
	}

	/**
	 * Increment the write count of a marker on MySQL or MariaDB. An {@code UPDATE} that
	 * finds no row would take a gap lock, and block other transactions that insert their
	 * markers. This method therefore uses an upsert, and deletes the placeholder row that
	 * the upsert inserts if the marker is missing.
	 * @see #increment(Connection, String, long)
	 */
	boolean incrementWithoutGapLock(Connection connection, String id, long writes) throws SQLException {
		String upsert = insertStatement() + " ON DUPLICATE KEY UPDATE WRITES = IF(WRITES = ?, WRITES + 1, WRITES)";
		if (update(connection, upsert, id, PLACEHOLDER, this.clock.millis(), writes) == UPDATED_BY_UPSERT) {
			return true;
		}
		delete(connection, id, PLACEHOLDER);
		return false;
	}

	/**
	 * Delete a marker.
	 * @return whether the marker existed, and had the given number of writes
	 */
	boolean delete(Connection connection, String id, long writes) throws SQLException {
		return update(connection, "DELETE FROM " + this.table + BY_ID + " AND WRITES = ?", id, writes) == 1;
	}

	/**
	 * Return the number of writes of a marker, or {@code null} if it does not exist.
	 */
	@Nullable Long find(Connection connection, String id) throws SQLException {
		try (PreparedStatement query = connection.prepareStatement("SELECT WRITES FROM " + this.table + BY_ID)) {
			query.setString(1, id);
			try (ResultSet row = query.executeQuery()) {
				return row.next() ? row.getLong(1) : null;
			}
		}
	}

	/**
	 * Read the write count of a marker through another connection, which sees the marker
	 * only if it has been committed.
	 * @see #find(Connection, String)
	 */
	@Nullable Long findCommitted(String id) throws SQLException {
		try (Connection connection = this.database.getConnection()) {
			Long writes = find(connection, id);
			if (!connection.getAutoCommit()) {
				connection.rollback();
			}
			return writes;
		}
	}

	/**
	 * Delete the markers of transactions that lost their connection after an implicit
	 * commit.
	 */
	void deleteAbandoned(JdbcTemplate jdbc, ReadCommittedTransactions transaction) {
		List<Object[]> ids = transaction.read(() -> jdbc.query("SELECT ID FROM " + this.table + " WHERE STARTED_AT < ?",
				(row, number) -> new Object[] { row.getString(1) }, this.clock.millis() - MAX_AGE.toMillis()));
		if (!ids.isEmpty()) {
			transaction.executeWithoutResult((status) -> jdbc.batchUpdate("DELETE FROM " + this.table + BY_ID, ids));
		}
	}

	private static int update(Connection connection, String sql, Object... arguments) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement(sql)) {
			new ArgumentPreparedStatementSetter(arguments).setValues(statement);
			return statement.executeUpdate();
		}
	}

}
