/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import java.sql.Connection;
import java.time.Clock;
import java.util.Objects;
import java.util.stream.Collectors;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessException;
import org.springframework.dao.PermissionDeniedDataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import io.processhub.logging.ErrorText;

/**
 * Brings the tables of the JDBC store to the schema version of this release. Several
 * nodes may do so at once: one of them migrates, and the others wait. A migration that
 * was interrupted continues at the next start.
 *
 * @since 0.1.0
 */
public final class SchemaMigrator {

	static final String INITIALIZE = "processhub.store.jdbc.initialize-schema";

	private final DataSource dataSource;

	private final JdbcTemplate jdbc;

	private final String prefix;

	private final Clock clock;

	private final MigrationRun.Limits limits;

	/**
	 * Create a migrator.
	 * @param dataSource the database of the store
	 * @param tablePrefix the prefix of the table names, which may name a schema
	 * @param clock the clock of the application
	 */
	public SchemaMigrator(DataSource dataSource, String tablePrefix, Clock clock) {
		this(dataSource, tablePrefix, clock, MigrationRun.Limits.DEFAULT);
	}

	SchemaMigrator(DataSource dataSource, String tablePrefix, Clock clock, MigrationRun.Limits limits) {
		this.dataSource = dataSource;
		this.jdbc = new JdbcTemplate(dataSource);
		this.prefix = tablePrefix;
		this.clock = clock;
		this.limits = limits;
	}

	/**
	 * Check with one query whether the tables can be used as they are.
	 * @param application the application that must own the tables, or {@code null} to
	 * ignore the owner
	 * @return {@code false} if {@link #migrate} or {@link #convert} has to be called
	 * @throws SchemaException if the tables must not be used
	 */
	public boolean isReady(@Nullable String application) {
		SchemaState state = readState(true);
		state.verify(this.prefix, application);
		return state.isCurrent() && (application == null || state.application() != null);
	}

	/**
	 * Run the missing scripts, and convert the rows that earlier releases have written.
	 * @param application the application that owns the tables or becomes their owner, or
	 * {@code null} to ignore the owner
	 * @throws SchemaException if the tables cannot be migrated or must not be used
	 */
	public void migrate(@Nullable String application) {
		prepare(application, true);
	}

	/**
	 * Verify that all scripts have run, and convert the rows that earlier releases have
	 * written. This needs no privilege to change the schema.
	 * @param application the application that owns the tables or becomes their owner, or
	 * {@code null} to ignore the owner
	 * @throws SchemaException if a script is missing, or the tables must not be used
	 */
	public void convert(@Nullable String application) {
		prepare(application, false);
	}

	private void prepare(@Nullable String application, boolean runScripts) {
		SchemaState state = readState(runScripts);
		state.verify(this.prefix, application);
		if (!runScripts && state.version() < Migration.latestVersion()) {
			throw missingScripts(state, null);
		}
		if (!state.isCurrent()) {
			run(state, application);
			state = SchemaState.read(this.jdbc, this.prefix);
		}
		if (state.application() == null && application != null) {
			// Use a transaction, because auto-commit may be disabled
			new TransactionTemplate(new JdbcTransactionManager(this.dataSource))
				.executeWithoutResult((status) -> this.jdbc.update(
						"UPDATE " + this.prefix + "SCHEMA SET APPLICATION = ? WHERE ID = 1 AND APPLICATION IS NULL",
						application));
			state = SchemaState.read(this.jdbc, this.prefix);
		}
		state.verify(this.prefix, application);
	}

	private SchemaState readState(boolean runScripts) {
		try {
			return SchemaState.read(this.jdbc, this.prefix);
		}
		catch (BadSqlGrammarException | PermissionDeniedDataAccessException ex) {
			if (!runScripts) {
				throw missingScripts(SchemaState.MISSING, ex);
			}
			return SchemaState.MISSING;
		}
	}

	private void run(SchemaState found, @Nullable String application) {
		this.jdbc.execute((ConnectionCallback<Boolean>) (proxy) -> {
			Connection connection = DataSourceUtils.getTargetConnection(proxy);
			try (MigrationConnection migration = new MigrationConnection(connection, this.prefix)) {
				migration.open();
				new MigrationRun(migration, this.clock, this.limits).run(found, application);
			}
			return true;
		});
	}

	private SchemaException missingScripts(SchemaState state, @Nullable DataAccessException error) {
		Vendor vendor = Objects.requireNonNull(this.jdbc.execute(Vendor::of));
		String problem = (error != null)
				? "The table %sSCHEMA of the process store is missing, or cannot be read: %s".formatted(this.prefix,
						ErrorText.rootMessage(error))
				: "The tables %s* have the schema version %d, but this release of ProcessHub needs version %d."
					.formatted(this.prefix, Math.max(state.version(), 0), Migration.latestVersion());
		String scripts = Migration.after(state.version())
			.stream()
			.map(Migration::scriptName)
			.collect(Collectors.joining(", "));
		return new SchemaException(INITIALIZE, problem,
				("Set '%s' to 'always', or run these scripts from %s, for example in Flyway or Liquibase: %s. "
						+ "The database user needs SELECT, INSERT, UPDATE and DELETE on all tables.")
					.formatted(INITIALIZE, location(vendor), scripts),
				error);
	}

	static String location(Vendor vendor) {
		return "classpath:" + Migration.LOCATION + vendor.id();
	}

}
