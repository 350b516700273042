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
 * request would end the wait for a synchronous standby, and the server would report the
 * unreplicated commit as successful.
 *
 * @see IndexedAccess
 */
final class PostgresqlStatement {

	private final StoreTemplate jdbc;

	private final DataSource dataSource;

	private final String sql;

	private volatile @Nullable String withSettings;

	PostgresqlStatement(DataSource dataSource, String sql) {
		this.jdbc = new StoreTemplate(dataSource);
		this.dataSource = dataSource;
		this.sql = sql;
	}

	/**
	 * Execute a statement that returns no rows.
	 */
	void execute(ArrayParameters parameters) {
		query(parameters, (row) -> {
		});
	}

	void query(ArrayParameters parameters, RowCallbackHandler handler) {
		Connection connection = DataSourceUtils.getConnection(this.dataSource);
		try (PreparedStatement statement = connection.prepareStatement(withSettings(connection))) {
			parameters.bind(statement);
			statement.execute();
			if (statement.getMoreResults()) {
				ResultSet rows = statement.getResultSet();
				while (rows.next()) {
					handler.processRow(rows);
				}
			}
		}
		catch (SQLException ex) {
			throw this.jdbc.translateException("Batch", this.sql, ex);
		}
		finally {
			DataSourceUtils.releaseConnection(connection, this.dataSource);
		}
	}

	private String withSettings(Connection connection) throws SQLException {
		String text = this.withSettings;
		if (text == null) {
			Map<String, Object> settings = new TreeMap<>(Map.of("enable_seqscan", "off", "enable_sort", "off", "jit",
					"off", "plan_cache_mode", "force_generic_plan", "idle_in_transaction_session_timeout",
					ReadCommittedTransactions.idleMillis(connection)));
			int timeout = StoreTemplate.timeoutSeconds(connection);
			if (timeout > 0) {
				settings.put("statement_timeout", timeout + "s");
			}
			text = settings.entrySet()
				.stream()
				.map((setting) -> "SET_CONFIG('%s', '%s', TRUE)".formatted(setting.getKey(), setting.getValue()))
				.collect(Collectors.joining(", ", "SELECT ", "; " + this.sql));
			this.withSettings = text;
		}
		return text;
	}

}
