/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The databases for which there are scripts.
 */
enum Vendor {

	POSTGRESQL, MYSQL, MARIADB, H2;

	static Vendor of(Connection connection) throws SQLException {
		DatabaseMetaData database = connection.getMetaData();
		return switch (String.valueOf(database.getDatabaseProductName())) {
			case "PostgreSQL" -> POSTGRESQL;
			// The MySQL driver reports MariaDB as MySQL
			case "MySQL", "MariaDB" -> database.getDatabaseProductVersion().contains("MariaDB") ? MARIADB : MYSQL;
			case "H2" -> H2;
			default -> throw new SQLException("There are no scripts for " + database.getDatabaseProductName());
		};
	}

	/**
	 * Return the name of the folder of the scripts, which is Spring Boot's value for
	 * {@code {vendor}}.
	 */
	String id() {
		return name().toLowerCase(Locale.ROOT);
	}

	/**
	 * Split a script at the semicolons that end a line. PostgreSQL receives a script as a
	 * whole, because its blocks contain semicolons.
	 */
	List<String> statements(String script) {
		if (this == POSTGRESQL) {
			return List.of(script);
		}
		return Stream.of(script.replaceAll("(?m)^\\s*--.*$", "").split("(?m);\\s*$"))
			.map(String::strip)
			.filter((statement) -> !statement.isEmpty())
			.toList();
	}

	/**
	 * Return whether a statement has failed because of a lock timeout or a deadlock.
	 */
	boolean isLockFailure(Throwable failure) {
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			if (cause instanceof SQLException error && isLockError(error)) {
				return true;
			}
		}
		return false;
	}

	private boolean isLockError(SQLException error) {
		return switch (this) {
			case POSTGRESQL -> "55P03".equals(error.getSQLState()) || "40P01".equals(error.getSQLState());
			case MYSQL, MARIADB -> error.getErrorCode() == 1205 || error.getErrorCode() == 1213;
			case H2 -> "HYT00".equals(error.getSQLState()) || "40001".equals(error.getSQLState());
		};
	}

}
