/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import com.zaxxer.hikari.HikariConfig;

import org.springframework.boot.jdbc.DatabaseDriver;

/**
 * Limits for connections that go silent where {@link java.sql.Connection} has none.
 */
final class SilenceLimits {

	private static final String SOCKET_TIMEOUT = "socketTimeout";

	private SilenceLimits() {
	}

	/**
	 * Have the server end a transaction whose client is silent. For hours, its locks
	 * would keep the processes from being saved. On PostgreSQL the store sets that limit
	 * in each transaction instead, so that a pooler does not pass it on.
	 * @param config the pool, in which the application may have set other limits
	 * @param seconds how long the server may be silent; for clients it is twice as long
	 */
	static void set(HikariConfig config, long seconds) {
		String url = config.getJdbcUrl();
		if (url == null) {
			return;
		}
		switch (DatabaseDriver.fromJdbcUrl(url)) {
			case POSTGRESQL -> {

				// This driver alone has no limit for the greeting of the server
				if (!url.contains(SOCKET_TIMEOUT) && !config.getDataSourceProperties().containsKey(SOCKET_TIMEOUT)) {
					config.setJdbcUrl(url + (url.contains("?") ? "&" : "?") + SOCKET_TIMEOUT + "=" + seconds);
				}
			}
			// Only MariaDB reads the comment. MySQL limits all idle connections
			case MARIADB, MYSQL ->
				begin(config, "SET SESSION wait_timeout = %d /*M!100300 , idle_transaction_timeout = %d */"
					.formatted(12 * seconds, 2 * seconds));
			default -> {
			}
		}
	}

	private static void begin(HikariConfig config, String statement) {
		if (config.getConnectionInitSql() == null) {
			config.setConnectionInitSql(statement);
		}
	}

}
