/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.processhub.store.jdbc.Dialect;

/**
 * The databases for which there are scripts.
 */
enum Vendor {

	POSTGRESQL, MYSQL, MARIADB, H2;

	static Vendor of(Connection connection) throws SQLException {
		return valueOf(Dialect.of(connection).vendor().toUpperCase(Locale.ROOT));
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

}
