/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import java.sql.ResultSet;
import java.util.List;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.logging.ErrorText;

/**
 * Checks that the database user can use the tables that another user's scripts have
 * created. A missing grant would otherwise show only when a feature is first used.
 */
final class PrivilegeCheck {

	static final List<String> TABLES = List.of("PROCESS", "MESSAGE", "REQUEST", "JOURNAL", "NODE", "MEMBER_LIST",
			"TRANSACTION");

	private PrivilegeCheck() {
	}

	static void verify(MigrationConnection connection) {
		for (String name : TABLES) {
			String table = connection.prefix() + name;
			try {
				runOnNoRows(connection.jdbc(), table);
			}
			catch (DataAccessException ex) {
				if (connection.isLockFailure(ex)) {
					throw ex;
				}
				throw new SchemaException("",
						"The table %s of the process store cannot be used: %s".formatted(table,
								ErrorText.rootMessage(ex)),
						"Grant SELECT, INSERT, UPDATE and DELETE on the tables %s to the database user."
							.formatted(connection.prefix() + "*"),
						ex);
			}
		}
	}

	private static void runOnNoRows(JdbcTemplate jdbc, String table) {
		String query = "SELECT * FROM " + table + " WHERE 1 = 0";
		// The first column may be generated
		String column = jdbc.query(query, (ResultSet rows) -> rows.getMetaData().getColumnName(2));
		jdbc.update("INSERT INTO " + table + " " + query);
		jdbc.update("UPDATE %1$s SET %2$s = %2$s WHERE 1 = 0".formatted(table, column));
		jdbc.update("DELETE FROM " + table + " WHERE 1 = 0");
	}

}
