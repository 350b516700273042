/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import javax.sql.DataSource;

/**
 * Migrates a database with nodes that die after each statement and each commit. A node
 * dies after the first step that none of its predecessors has reached.
 */
public final class InterruptedMigration {

	/**
	 * The number of statements that identify a step, because a script may repeat one.
	 */
	private static final int CONTEXT = 3;

	private final Set<List<String>> reached = new HashSet<>();

	private final List<String> executed = new ArrayList<>();

	private InterruptedMigration() {
	}

	/**
	 * Start nodes until one has completed the migration.
	 * @param database a data source without a pool
	 * @return the number of nodes that have died
	 */
	public static int run(DataSource database, Clock clock) {
		InterruptedMigration migration = new InterruptedMigration();
		SchemaMigrator migrator = new SchemaMigrator(new ObservedDataSource(database, migration::executed),
				"PROCESSHUB_", clock, new MigrationRun.Limits(Duration.ZERO, 20));
		for (int deaths = 0;; deaths++) {
			try {
				migration.executed.clear();
				migrator.migrate(null);
				return deaths;
			}
			catch (Death ex) {
				// The next node continues
			}
		}
	}

	private void executed(String sql, Connection connection) throws SQLException {
		if (sql.contains("MIGRATION_LOCK =") || sql.startsWith("SET TRANSACTION") || sql.contains("SESSION")) {
			return;
		}
		this.executed.add(sql);
		if (this.reached.add(List
			.copyOf(this.executed.subList(Math.max(0, this.executed.size() - CONTEXT), this.executed.size())))) {
			if (!connection.getAutoCommit()) {
				connection.rollback();
			}
			connection.close();
			throw new Death();
		}
	}

	/**
	 * An error, so that the migration does not handle it.
	 */
	private static final class Death extends Error {

	}

}
