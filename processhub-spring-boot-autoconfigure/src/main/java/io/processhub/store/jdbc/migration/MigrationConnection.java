/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessException;
import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import io.processhub.logging.EscapingLog;
import io.processhub.store.jdbc.Dialect;

/**
 * A connection of the application's pool with the settings that a migration needs.
 * Statements may run for any time, but wait only briefly for a lock, because a waiting
 * {@code ALTER TABLE} blocks all other queries of its table. Closing restores the
 * settings. On PostgreSQL, they last for one transaction, as PgBouncer requires.
 */
final class MigrationConnection implements AutoCloseable {

	/**
	 * Longer than the second after which PostgreSQL cancels an autovacuum that is in the
	 * way.
	 */
	private static final int LOCK_TIMEOUT_SECONDS = 2;

	private static final Log logger = EscapingLog.of(MigrationConnection.class);

	private final Connection connection;

	private final JdbcTemplate jdbc;

	private final Dialect dialect;

	private final Vendor vendor;

	private final String prefix;

	/**
	 * The schema that the prefix names. Scripts run in this schema with unqualified
	 * names, as they do in Flyway.
	 */
	private final @Nullable String schema;

	private final Deque<Action> restorations = new ArrayDeque<>();

	MigrationConnection(Connection connection, String prefix) throws SQLException {
		this.connection = connection;
		this.jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
		this.dialect = Dialect.of(connection);
		this.vendor = Vendor.of(connection);
		this.prefix = prefix;
		this.schema = prefix.contains(".") ? prefix.substring(0, prefix.lastIndexOf('.')) : null;
	}

	/**
	 * Apply the settings, and begin the first transaction.
	 */
	void open() {
		run(() -> {
			disableNetworkTimeout();
			switch (this.vendor) {
				case POSTGRESQL -> {
				}
				case MYSQL -> configureMysql("max_execution_time");
				case MARIADB -> configureMysql("max_statement_time");
				case H2 -> configureH2();
			}
			boolean autoCommit = this.connection.getAutoCommit();
			this.connection.setAutoCommit(false);
			this.restorations.push(() -> this.connection.setAutoCommit(autoCommit));
		});
		begin();
	}

	private void disableNetworkTimeout() throws SQLException {
		try {
			int timeout = this.connection.getNetworkTimeout();
			this.connection.setNetworkTimeout(Runnable::run, 0);
			this.restorations.push(() -> this.connection.setNetworkTimeout(Runnable::run, timeout));
		}
		catch (SQLFeatureNotSupportedException ex) {
			logger.debug("The connection has no network timeout", ex);
		}
	}

	private void configureMysql(String statementTimeout) throws SQLException {
		useReadCommitted();
		setVariable(statementTimeout, 0);
		setVariable("sql_safe_updates", 0);
		setVariable("lock_wait_timeout", LOCK_TIMEOUT_SECONDS);
		setVariable("innodb_lock_wait_timeout", LOCK_TIMEOUT_SECONDS);
		String database = this.jdbc.queryForObject("SELECT DATABASE()", String.class);
		if (this.schema != null) {
			this.jdbc.execute("USE " + this.schema);
			if (database != null) {
				this.restorations.push(() -> this.jdbc.execute("USE `" + database.replace("`", "``") + "`"));
			}
		}
	}

	private void setVariable(String name, int value) {
		String previous = this.jdbc.queryForObject("SELECT @@SESSION." + name + " + 0", String.class);
		this.jdbc.execute("SET SESSION " + name + " = " + value);
		this.restorations.push(() -> this.jdbc.execute("SET SESSION " + name + " = " + previous));
	}

	private void configureH2() throws SQLException {
		useReadCommitted();
		if (this.schema != null) {
			String previous = this.connection.getSchema();
			this.jdbc.execute("SET SCHEMA " + this.schema);
			this.restorations.push(() -> this.connection.setSchema(previous));
		}
	}

	private void useReadCommitted() throws SQLException {
		int isolation = this.connection.getTransactionIsolation();
		if (isolation != Connection.TRANSACTION_READ_COMMITTED) {
			this.connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
			this.restorations.push(() -> this.connection.setTransactionIsolation(isolation));
		}
	}

	private void begin() {
		if (this.vendor == Vendor.POSTGRESQL) {
			this.jdbc.execute("SET TRANSACTION ISOLATION LEVEL READ COMMITTED; SET LOCAL statement_timeout = 0; "
					+ "SET LOCAL lock_timeout = '" + LOCK_TIMEOUT_SECONDS + "s'"
					+ ((this.schema != null) ? "; SET LOCAL search_path = " + this.schema : ""));
		}
	}

	/**
	 * Wait until no other session of MySQL or MariaDB migrates the tables. Their DDL
	 * releases the row of the {@link MigrationLock}, and continues after its client has
	 * died, but a named lock lasts until the session has ended.
	 */
	void awaitOtherSessions() {
		if (this.vendor == Vendor.MYSQL || this.vendor == Vendor.MARIADB) {
			String name = "'processhub-" + Integer.toHexString(this.prefix.replace("`", "").hashCode()) + "'";
			while (!Objects.equals(this.jdbc.queryForObject("SELECT GET_LOCK(" + name + ", 10)", Integer.class), 1)) {
				logger.debug("Another session is still migrating the tables");
			}
			this.restorations.push(() -> this.jdbc.execute("DO RELEASE_LOCK(" + name + ")"));
		}
	}

	JdbcTemplate jdbc() {
		return this.jdbc;
	}

	Vendor vendor() {
		return this.vendor;
	}

	/**
	 * Return whether a statement has failed because of a lock timeout or a deadlock.
	 */
	boolean isLockFailure(DataAccessException failure) {
		return failure instanceof PessimisticLockingFailureException || this.dialect.isLockFailure(failure);
	}

	String prefix() {
		return this.prefix;
	}

	/**
	 * Run a script with the configured table prefix.
	 * @param betweenStatements runs before each statement but the first
	 */
	void execute(Migration migration, Runnable betweenStatements) {
		String script = migration.script(this.vendor)
			.replace("PROCESSHUB_", this.prefix.substring(this.prefix.lastIndexOf('.') + 1));
		boolean first = true;
		for (String statement : this.vendor.statements(script)) {
			if (!first) {
				betweenStatements.run();
			}
			executeStatement(statement);
			first = false;
		}
	}

	/**
	 * Let H2 commit each statement itself. It runs the DDL of {@code EXECUTE IMMEDIATE}
	 * in the current transaction, whose rollback would keep a new index, but empty it.
	 */
	private void executeStatement(String statement) {
		if (this.vendor != Vendor.H2) {
			this.jdbc.execute(statement);
			return;
		}
		run(() -> {
			this.connection.setAutoCommit(true);
			this.jdbc.execute(statement);
			this.connection.setAutoCommit(false);
		});
	}

	/**
	 * Commit the transaction, and begin the next one.
	 */
	void commit() {
		run(this.connection::commit);
		begin();
	}

	/**
	 * Roll back the transaction, and begin the next one.
	 */
	void rollback() {
		run(this.connection::rollback);
		begin();
	}

	/**
	 * Roll back the transaction, and wait outside of one.
	 */
	void pause(long millis) {
		run(this.connection::rollback);
		try {
			Thread.sleep(millis);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("Interrupted while migrating the tables of the process store", ex);
		}
		begin();
	}

	private void run(Action action) {
		this.jdbc.execute((ConnectionCallback<Boolean>) (proxy) -> {
			action.run();
			return true;
		});
	}

	@Override
	public void close() {
		try {
			if (!this.connection.getAutoCommit()) {
				this.connection.rollback();
			}
			while (!this.restorations.isEmpty()) {
				this.restorations.pop().run();
			}
		}
		catch (SQLException | RuntimeException ex) {
			logger.debug("The settings of the connection cannot be restored", ex);
			abort();
		}
	}

	/**
	 * Keep the pool from handing out a connection that has the settings of the migration.
	 */
	private void abort() {
		try {
			this.connection.abort(Runnable::run);
		}
		catch (SQLException | RuntimeException ex) {
			logger.debug("The connection cannot be aborted", ex);
		}
	}

	private interface Action {

		void run() throws SQLException;

	}

}
