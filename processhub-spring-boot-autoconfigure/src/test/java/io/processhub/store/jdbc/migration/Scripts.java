/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import java.sql.Connection;

import javax.sql.DataSource;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Runs the scripts without the {@link SchemaMigrator}, as an administrator would.
 */
public final class Scripts {

	private Scripts() {
	}

	public static void runAll(DataSource database) {
		runUpTo(database, Migration.latestVersion());
	}

	public static void runUpTo(DataSource database, int version) {
		new JdbcTemplate(database).execute((Connection connection) -> {
			try (MigrationConnection scripts = new MigrationConnection(connection, "PROCESSHUB_")) {
				scripts.open();
				for (Migration migration : Migration.values()) {
					if (migration.version() <= version) {
						scripts.execute(migration, scripts::commit);
						scripts.commit();
					}
				}
			}
			return true;
		});
	}

}
