/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.testing;

import java.time.Clock;

import javax.sql.DataSource;

import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;

import io.processhub.store.jdbc.migration.SchemaMigrator;
import io.processhub.store.jdbc.migration.Scripts;

/**
 * Creates the tables of the JDBC store for tests that have no application context.
 */
public final class TestTables {

	private TestTables() {
	}

	/**
	 * Return a new H2 database with all tables.
	 */
	public static EmbeddedDatabase h2() {
		EmbeddedDatabase database = new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2)
			.generateUniqueName(true)
			.build();
		create(database);
		return database;
	}

	/**
	 * Create the tables, or migrate those of an earlier release.
	 */
	public static void create(DataSource database) {
		new SchemaMigrator(database, "PROCESSHUB_", Clock.systemUTC()).migrate(null);
	}

	/**
	 * Create the tables of the last release that had no schema version.
	 */
	public static void createOld(DataSource database) {
		Scripts.runUpTo(database, 1);
	}

}
