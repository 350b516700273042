/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

import org.jspecify.annotations.Nullable;

/**
 * Makes PostgreSQL compress the large values of a statement with LZ4, which is several
 * times as fast as its default method. Each stored value names its method, so the tables
 * need no migration. A method that is configured for the server, the database, the role
 * or the column is respected.
 */
final class ToastCompression {

	/**
	 * The approximate size in bytes from which PostgreSQL compresses a value.
	 */
	private static final int THRESHOLD = 2000;

	private static final String APPLICABLE = "SELECT 1 FROM PG_SETTINGS WHERE NAME = 'default_toast_compression' "
			+ "AND 'lz4' = ANY (ENUMVALS) AND SOURCE = 'default'";

	private volatile @Nullable String setting;

	/**
	 * Return the text to append to the settings of a {@link PostgresqlStatement}, which
	 * may be empty.
	 */
	String setting(Connection connection, ArrayParameters parameters) throws SQLException {
		if (!parameters.hasBinaryOfAtLeast(THRESHOLD)) {
			return "";
		}
		String known = this.setting;
		if (known == null) {
			try (Statement statement = connection.createStatement();
					ResultSet row = statement.executeQuery(APPLICABLE)) {
				known = row.next() ? ", SET_CONFIG('default_toast_compression', 'lz4', TRUE)" : "";
			}
			this.setting = known;
		}
		return known;
	}

}
