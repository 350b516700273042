/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;

import javax.sql.DataSource;

import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.support.JdbcUtils;

/**
 * {@link DataSource} that checks each physical connection for write access on first use,
 * and rejects it if the server is read-only. During a database failover the address may
 * lead to a standby server. Queries succeed there, but may return stale rows, from which
 * a node could wrongly conclude that it still owns a process.
 */
final class WritableConnections extends DelegatingDataSource {

	/**
	 * The SQLState of a write in a read-only transaction, which includes all transactions
	 * on a standby of PostgreSQL.
	 */
	private static final String READ_ONLY_TRANSACTION = "25006";

	/**
	 * The error codes with which MySQL and MariaDB reject a write because of
	 * {@code read_only} (1290) or {@code innodb_read_only} (1036, 1836). The codes are
	 * needed because these errors have only the generic SQLState {@code HY000}.
	 */
	private static final Set<Integer> READ_ONLY_SERVER = Set.of(1036, 1290, 1836);

	private final Set<Connection> verified = Collections
		.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

	private final String table;

	/**
	 * Create a data source that verifies the connections of the given pool.
	 * @param pool a pool that evicts connections after {@linkplain #isReadOnlyError
	 * read-only errors}
	 * @param table the name of the process table
	 */
	WritableConnections(DataSource pool, String table) {
		super(pool);
		this.table = table;
	}

	/**
	 * Return whether a statement has failed because the server does not accept writes.
	 */
	static boolean isReadOnlyError(SQLException ex) {
		return READ_ONLY_TRANSACTION.equals(ex.getSQLState())
				|| ("HY000".equals(ex.getSQLState()) && READ_ONLY_SERVER.contains(ex.getErrorCode()));
	}

	/**
	 * Check that a connection can write, by executing an update that matches no row. Its
	 * condition is on a key, as {@code sql_safe_updates} requires.
	 * @throws SQLException if the server is read-only, or the connection is lost
	 */
	static void verify(Connection connection, String table) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			statement.executeUpdate("UPDATE " + table + " SET SLOT = SLOT WHERE PROCESS_ID = ''");
		}
		catch (SQLException ex) {
			// Ignore other errors, such as a missing table, because the store's next
			// statement on this connection will report them
			if (isReadOnlyError(ex) || connection.isClosed()) {
				throw ex;
			}
		}
		if (!connection.getAutoCommit()) {
			connection.rollback();
		}
	}

	@Override
	public Connection getConnection() throws SQLException {
		Connection connection = super.getConnection();
		try {
			Connection physical = connection.unwrap(Connection.class);
			if (!this.verified.contains(physical)) {
				verify(connection, this.table);
				this.verified.add(physical);
			}
			return connection;
		}
		catch (SQLException | RuntimeException ex) {
			JdbcUtils.closeConnection(connection);
			throw ex;
		}
	}

}
