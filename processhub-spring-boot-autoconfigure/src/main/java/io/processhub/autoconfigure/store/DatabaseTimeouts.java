/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import com.zaxxer.hikari.HikariConfig;

import org.springframework.boot.jdbc.DatabaseDriver;

/**
 * Configures database-specific timeouts for unresponsive connections, in the cases that
 * the network timeout of {@link java.sql.Connection} does not cover.
 */
final class DatabaseTimeouts {

	private static final String SOCKET_TIMEOUT = "socketTimeout";

	private DatabaseTimeouts() {
	}

	/**
	 * Make the server abort a transaction whose client has become unresponsive. Its locks
	 * would otherwise block the saving of processes for hours. On PostgreSQL the store
	 * sets that timeout per transaction instead, so that a connection pooler cannot leak
	 * it to other clients.
	 * @param config the pool configuration, in which the application's own timeouts and
	 * init SQL take precedence
	 * @param seconds how long the server may be unresponsive; a client may be
	 * unresponsive for twice as long
	 */
	static void set(HikariConfig config, long seconds) {
		String url = config.getJdbcUrl();
		if (url == null) {
			return;
		}
		switch (DatabaseDriver.fromJdbcUrl(url)) {
			case POSTGRESQL -> {

				// Only this driver has no default timeout for the initial handshake with
				// the server
				if (!url.contains(SOCKET_TIMEOUT) && !config.getDataSourceProperties().containsKey(SOCKET_TIMEOUT)) {
					config.setJdbcUrl(url + (url.contains("?") ? "&" : "?") + SOCKET_TIMEOUT + "=" + seconds);
				}
			}
			// Only MariaDB executes the versioned SQL comment. MySQL has no idle
			// transaction timeout, so it relies on wait_timeout, which applies to all
			// idle connections.
			case MARIADB, MYSQL ->
				setInitSqlIfAbsent(config, "SET SESSION wait_timeout = %d /*M!100300 , idle_transaction_timeout = %d */"
					.formatted(12 * seconds, 2 * seconds));
			default -> {
			}
		}
	}

	private static void setInitSqlIfAbsent(HikariConfig config, String statement) {
		if (config.getConnectionInitSql() == null) {
			config.setConnectionInitSql(statement);
		}
	}

}
