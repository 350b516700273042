/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import java.time.Clock;

import javax.sql.DataSource;

import org.flywaydb.core.Flyway;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The ways in which the tables of an earlier release reach the current version.
 */
public enum UpgradePath {

	/**
	 * The first node runs the scripts and the conversions.
	 */
	LIBRARY,

	/**
	 * Flyway runs the scripts, and the first node runs the conversions.
	 */
	FLYWAY,

	/**
	 * Nodes die after every statement of the migration.
	 */
	INTERRUPTED;

	/**
	 * Do what happens before the first node starts successfully.
	 * @param database a data source without a pool
	 */
	public void prepare(DataSource database, Clock clock) {
		switch (this) {
			case LIBRARY -> {
			}
			case FLYWAY ->
				assertThat(flyway(database).migrate().migrationsExecuted).isEqualTo(Migration.values().length);
			case INTERRUPTED ->
				assertThat(InterruptedMigration.run(database, clock)).isGreaterThan(Migration.values().length);
		}
	}

	/**
	 * Return the property with which the first node starts.
	 */
	public String property() {
		return SchemaMigrator.INITIALIZE + "=" + ((this == LIBRARY) ? "always" : "never");
	}

	/**
	 * Upgrade the tables as a starting node does.
	 */
	public void upgrade(DataSource database, Clock clock) {
		prepare(database, clock);
		SchemaMigrator migrator = new SchemaMigrator(database, "PROCESSHUB_", clock);
		if (this == LIBRARY) {
			migrator.migrate(null);
		}
		else {
			migrator.convert(null);
		}
	}

	/**
	 * Return the Flyway of an application whose own migrations have reached a high
	 * version.
	 */
	public static Flyway flyway(DataSource database) {
		return Flyway.configure()
			.dataSource(database)
			.baselineOnMigrate(true)
			.baselineVersion("20270101")
			.locations(SchemaMigrator.location(new JdbcTemplate(database).execute(Vendor::of)))
			.load();
	}

}
