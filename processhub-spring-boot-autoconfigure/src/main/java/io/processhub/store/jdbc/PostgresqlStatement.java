/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.jdbc.datasource.DataSourceUtils;

/**
 * A statement that PostgreSQL receives together with its settings, in one round trip. In
 * auto-commit mode, the driver ends both with a single {@code Sync} message, so they form
 * one transaction, and the settings end with it.
 * <p>
 * The server enforces the timeout. A JDBC query timeout must not be used here: its cancel
 * request would end the {@linkplain ReplicationWaits wait for a synchronous standby}, and
 * other nodes could read the unreplicated commit.
 *
 * @see IndexedAccess
 */
final class PostgresqlStatement {

	/**
	 * More executions than the default {@code prepareThreshold} of the driver.
	 */
	private static final int PROBES = 8;

	private final StoreTemplate jdbc;

	private final DataSource dataSource;

	private final String sql;

	private final ToastCompression compression = new ToastCompression();

	private final @Nullable LockTimeouts locks;

	/**
	 * The driver finds a prepared statement by its text. A reused {@code String} is not
	 * copied, hashed and compared again for each execution.
	 */
	private final Map<Variant, Text> texts = new ConcurrentHashMap<>();

	PostgresqlStatement(DataSource dataSource, String sql) {
		this(dataSource, null, sql);
	}

	PostgresqlStatement(DataSource dataSource, @Nullable LockTimeouts locks, String sql) {
		this.locks = locks;
		this.jdbc = new StoreTemplate(dataSource);
		this.dataSource = dataSource;
		this.sql = sql;
	}

	/**
	 * Execute a statement that returns no rows.
	 * @return the update count
	 */
	int execute(ArrayParameters parameters) {
		return query(parameters, null, null);
	}

	void query(ArrayParameters parameters, @Nullable RowCallbackHandler handler) {
		query(parameters, handler, null);
	}

	/**
	 * Execute the statement, and then a query that sees its changes. In auto-commit mode,
	 * both share a round trip.
	 * @return the update count of the statement, or -1 if it returns rows
	 */
	int query(ArrayParameters parameters, @Nullable RowCallbackHandler handler, @Nullable Query next) {
		Connection connection = DataSourceUtils.getConnection(this.dataSource);
		try {
			Text text = text(connection, new Variant((this.locks != null) ? this.locks.timeout() : null,
					this.compression.setting(connection, parameters), (next != null) ? next.statement().sql : null));
			// With some options, the driver confuses the columns of two queries. Those
			// options also rule out auto-commit
			boolean separate = handler != null && !connection.getAutoCommit();
			if (separate) {
				this.jdbc.execute(text.settings());
			}
			int count;
			Query appended = separate ? null : next;
			try (PreparedStatement statement = connection.prepareStatement(separate ? this.sql : text.combined())) {
				((appended != null) ? parameters.followedBy(appended.parameters()) : parameters).bind(statement);
				statement.execute();
				ReplicationWaits.verify(statement);
				if ((separate || statement.getMoreResults()) && handler != null) {
					process(statement.getResultSet(), handler);
				}
				count = statement.getUpdateCount();
				if (appended != null && statement.getMoreResults()) {
					process(statement.getResultSet(), appended.handler());
				}
			}
			if (separate && next != null) {
				next.execute();
			}
			return count;
		}
		catch (SQLException ex) {
			throw this.jdbc.translateException("Batch", this.sql, ex);
		}
		finally {
			DataSourceUtils.releaseConnection(connection, this.dataSource);
		}
	}

	/**
	 * Return whether the driver runs both parts of a statement as one transaction in
	 * auto-commit mode. Options such as {@code preferQueryMode} can separate the parts,
	 * some of them only once the server has prepared the statement.
	 */
	static boolean keepsSettingsWithAutoCommit(Connection connection) throws SQLException {
		for (int i = 0; i < PROBES; i++) {
			try (PreparedStatement probe = connection
				.prepareStatement("SELECT SET_CONFIG('lock_timeout', '54321', TRUE); SELECT CURRENT_SETTING(?)")) {
				probe.setString(1, "lock_timeout");
				probe.execute();
				ResultSet setting = probe.getMoreResults() ? probe.getResultSet() : null;
				if (setting == null || !setting.next() || !setting.getString(1).startsWith("54321")) {
					return false;
				}
			}
		}
		return true;
	}

	private static void process(ResultSet rows, RowCallbackHandler handler) throws SQLException {
		while (rows.next()) {
			handler.processRow(rows);
		}
	}

	private Text text(Connection connection, Variant variant) throws SQLException {
		Text text = this.texts.get(variant);
		if (text == null) {
			String settings = settings(connection, variant.lockTimeout()) + variant.compression();
			text = new Text(settings,
					settings + "; " + this.sql + ((variant.nextSql() != null) ? "; " + variant.nextSql() : ""));
			this.texts.put(variant, text);
		}
		return text;
	}

	private static String settings(Connection connection, @Nullable Integer lockTimeout) throws SQLException {
		Map<String, Object> values = new TreeMap<>(Map.of("enable_seqscan", "off", "enable_sort", "off", "jit", "off",
				"plan_cache_mode", "force_generic_plan", "client_min_messages", "warning",
				"idle_in_transaction_session_timeout", ReadCommittedTransactions.idleMillis(connection)));
		int timeout = StoreTemplate.timeoutSeconds(connection);
		if (timeout > 0) {
			values.put("statement_timeout", timeout + "s");
		}
		if (lockTimeout != null) {
			values.put("lock_timeout", lockTimeout);
		}
		return values.entrySet()
			.stream()
			.map((setting) -> "SET_CONFIG('%s', '%s', TRUE)".formatted(setting.getKey(), setting.getValue()))
			.collect(Collectors.joining(", ", "SELECT ", ""));
	}

	/**
	 * The parts of the text that differ between executions. Each has only a few values.
	 */
	private record Variant(@Nullable Integer lockTimeout, String compression, @Nullable String nextSql) {
	}

	private record Text(String settings, String combined) {
	}

	/**
	 * A query that is ready to be executed.
	 */
	record Query(PostgresqlStatement statement, ArrayParameters parameters, RowCallbackHandler handler) {

		void execute() {
			this.statement.query(this.parameters, this.handler);
		}

	}

}
