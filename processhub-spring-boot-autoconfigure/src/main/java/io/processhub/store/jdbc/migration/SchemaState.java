/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The row of the schema table.
 *
 * @param version the number of the last script that has run
 * @param dataVersion the number of the last conversion that has run
 * @param application the application that owns the tables, if one has started
 * @param lock the token of the {@link MigrationLock}, if a node holds it
 */
record SchemaState(int version, int dataVersion, @Nullable String application, @Nullable String lock) {

	/**
	 * The state of a database in which no script has run.
	 */
	static final SchemaState MISSING = new SchemaState(-1, 0, null, null);

	static SchemaState read(JdbcTemplate jdbc, String prefix) {
		return jdbc
			.query("SELECT VERSION, DATA_VERSION, APPLICATION, MIGRATION_LOCK FROM " + prefix + "SCHEMA",
					(row, number) -> new SchemaState(row.getInt(1), row.getInt(2), row.getString(3), row.getString(4)))
			.stream()
			.findFirst()
			.orElse(MISSING);
	}

	boolean isCurrent() {
		return this.version == Migration.latestVersion() && this.dataVersion == this.version;
	}

	/**
	 * Refuse tables that a later release has migrated, or that belong to another
	 * application.
	 * @param expected the name of this application, or {@code null} to accept any owner
	 */
	void verify(String prefix, @Nullable String expected) {
		if (this.version > Migration.latestVersion()) {
			throw new SchemaException("",
					"The tables %s* have the schema version %d, but this release of ProcessHub supports only version %d."
						.formatted(prefix, this.version, Migration.latestVersion()),
					"Deploy the release that has migrated the tables, or restore a backup from before the migration.",
					null);
		}
		if (expected != null && this.application != null && !expected.equals(this.application)) {
			String property = "processhub.store.application";
			throw new SchemaException(property,
					"The table %sPROCESS has the processes of the application '%s', but this is '%s'.".formatted(prefix,
							this.application, expected),
					("Set 'processhub.store.jdbc.table-prefix', so that this application has tables of its own. If it "
							+ "was only renamed, set '%s' to '%s'.")
						.formatted(property, this.application),
					null);
		}
	}

}
