/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.util.List;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ScriptException;

import io.processhub.autoconfigure.StoreProperties;
import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.context.HubConfigurationException;
import io.processhub.logging.ErrorText;

/**
 * Creates and checks the tables of a script that only some applications need.
 */
final class OptionalTables {

	private static final String INITIALIZE = "processhub.store.jdbc.initialize-schema";

	private final DataSource dataSource;

	private final JdbcTemplate jdbc;

	private final StoreProperties.Jdbc properties;

	private final String script;

	OptionalTables(DataSource dataSource, StoreProperties.Jdbc properties, String scriptName) {
		this.dataSource = dataSource;
		this.jdbc = new JdbcTemplate(dataSource);
		this.properties = properties;
		this.script = ProcessStoreSchema.script(dataSource, properties, scriptName);
	}

	/**
	 * Create a missing table if the settings allow that, and fail with the remedy if the
	 * table cannot be used.
	 * @param keyColumn the first column of an index, which holds names that are never
	 * empty
	 * @param numericColumn a column on which the privilege to update is tested
	 */
	void require(String table, String columns, String keyColumn, String numericColumn, String feature) {
		createIfMissing(table, columns, feature);
		checkPrivileges(table, keyColumn, numericColumn, feature);
	}

	private void createIfMissing(String table, String columns, String feature) {
		String query = "SELECT " + columns + " FROM " + table + " WHERE 1 = 0";
		ScriptException failure = new ProcessStoreSchema(this.dataSource, this.properties, "optional:" + this.script)
			.createUnless(() -> probe(query) == null);
		DataAccessException error = probe(query);
		if (error == null) {
			return;
		}
		String remedy = "create the table with the script %s, for example in Flyway or Liquibase. If the table exists, %s"
			.formatted(this.script, grant(table));
		Exception cause = (failure != null) ? failure : error;
		throw new InvalidHubPropertyException(INITIALIZE,
				"The table %s, which %s needs, %s: %s".formatted(table, feature,
						(failure != null) ? "can neither be read nor created" : "is missing or cannot be read",
						ErrorText.rootMessage(cause)),
				((failure != null) ? "Let the database user create tables, or "
						: "Set '%s' to 'always', or ".formatted(INITIALIZE)) + remedy,
				cause);
	}

	private void checkPrivileges(String table, String keyColumn, String numericColumn, String feature) {
		// With sql_safe_updates, MariaDB and MySQL require a condition on a key
		String noRows = " WHERE " + keyColumn + " = ''";
		for (String statement : List.of("INSERT INTO %1$s SELECT * FROM %1$s WHERE 1 = 0",
				"UPDATE %s SET " + numericColumn + " = 0" + noRows, "DELETE FROM %s" + noRows)) {
			DataAccessException error = probe(statement.formatted(table));
			if (error != null) {
				throw new HubConfigurationException("",
						"The table %s, which %s needs, cannot be changed: %s".formatted(table, feature,
								ErrorText.rootMessage(error)),
						"Connect to the primary database, and " + grant(table), error);
			}
		}
	}

	private static String grant(String table) {
		return "grant SELECT, INSERT, UPDATE and DELETE on %s to the database user.".formatted(table);
	}

	/**
	 * Run a statement that matches no rows.
	 * @return the error if the database has rejected the statement, otherwise
	 * {@code null}
	 */
	private @Nullable DataAccessException probe(String statement) {
		try {
			this.jdbc.execute(statement);
			return null;
		}
		catch (DataAccessException ex) {
			JdbcStores.checkReachable(this.dataSource);
			return ex;
		}
	}

}
