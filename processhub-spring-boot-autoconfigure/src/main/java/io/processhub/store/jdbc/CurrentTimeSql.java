/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.time.Instant;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * SQL expressions for the milliseconds since 1970-01-01 UTC, which are independent of the
 * time zone of the session. For internal use by the auto-configuration.
 *
 * @since 0.1.0
 */
public final class CurrentTimeSql {

	/**
	 * The expression for PostgreSQL and H2.
	 */
	private static final String POSTGRESQL = "CAST(EXTRACT(EPOCH FROM CURRENT_TIMESTAMP) * 1000 AS BIGINT)";

	/**
	 * The expression for MySQL and MariaDB. {@code UNIX_TIMESTAMP(NOW(3))} would be
	 * ambiguous when daylight saving time ends.
	 */
	private static final String MYSQL = "(TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(3)) DIV 1000)";

	private CurrentTimeSql() {
	}

	/**
	 * Return the expression for a database.
	 * @param jdbc the template for the database
	 * @return the expression, or {@code null} if the database is not supported
	 */
	public static @Nullable String of(JdbcTemplate jdbc) {
		return switch (Dialect.of(jdbc)) {
			case POSTGRESQL, H2 -> POSTGRESQL;
			case MYSQL, MARIADB -> MYSQL;
			case OTHER -> null;
		};
	}

	/**
	 * Read the clock of the database.
	 * @throws UnsupportedOperationException if the database is not supported
	 */
	static Instant query(JdbcTemplate jdbc) {
		String expression = of(jdbc);
		if (expression == null) {
			throw new UnsupportedOperationException("The clock of this database cannot be read");
		}
		return Instant.ofEpochMilli(Objects.requireNonNull(jdbc.queryForObject("SELECT " + expression, Long.class)));
	}

}
