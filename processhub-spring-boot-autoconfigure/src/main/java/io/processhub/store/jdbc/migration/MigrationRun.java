/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;

/**
 * Runs the missing scripts, and then the missing conversions, under the
 * {@link MigrationLock}.
 */
final class MigrationRun implements ConversionContext {

	/**
	 * The pause after a lock timeout, in which the queries that have queued up behind the
	 * migration can run.
	 */
	private static final long RETRY_MILLIS = 1000;

	private static final int CREATION_ATTEMPTS = 3;

	private static final Log logger = EscapingLog.of(SchemaMigrator.class);

	private final MigrationConnection connection;

	private final MigrationLock lock;

	private final Clock clock;

	private final Limits limits;

	MigrationRun(MigrationConnection connection, Clock clock, Limits limits) {
		this.connection = connection;
		this.lock = new MigrationLock(connection, limits.lease());
		this.clock = clock;
		this.limits = limits;
	}

	/**
	 * Migrate the tables, or wait until another node has done so.
	 * @param found the state before the migration
	 */
	void run(SchemaState found, @Nullable String application) {
		this.connection.awaitOtherSessions();
		if (found.version() < Migration.VERSION.version()) {
			createSchemaTable();
		}
		while (this.lock.acquire()) {
			try {
				migrate(application);
				return;
			}
			catch (MigrationLock.LostException ex) {
				logger.info("Another node has taken over the migration of the tables " + table("*"));
			}
			finally {
				this.lock.release();
			}
		}
	}

	/**
	 * Create the table that holds the lock. Of several nodes that do so at once, all but
	 * one may fail, and then find the table.
	 */
	private void createSchemaTable() {
		for (int attempt = 1;; attempt++) {
			try {
				this.connection.execute(Migration.VERSION, this.connection::commit);
				this.connection.commit();
				return;
			}
			catch (DataAccessException ex) {
				if (attempt == CREATION_ATTEMPTS) {
					throw scriptFailure(Migration.VERSION, ex);
				}
				this.connection.pause(50);
			}
		}
	}

	private void migrate(@Nullable String application) {
		long start = System.nanoTime();
		// The first script only adds what is missing, so it does not disturb old nodes
		if (state().version() < Migration.TABLES.version()) {
			runScript(Migration.TABLES);
		}
		SchemaState state = withOwner(state());
		state.verify(this.connection.prefix(), application);
		if (state.version() == Migration.latestVersion()) {
			retryWhileLocked(() -> PrivilegeCheck.verify(this.connection));
		}
		RunningNodeCheck.verify(this.connection, this.lock);
		Migration.after(state.version()).forEach(this::runScript);
		Migration.after(state.dataVersion()).forEach(this::convert);
		logger.info("Migrated the tables %s to schema version %d in %d ms".formatted(table("*"),
				Migration.latestVersion(), Duration.ofNanos(System.nanoTime() - start).toMillis()));
	}

	private SchemaState state() {
		return SchemaState.read(jdbc(), this.connection.prefix());
	}

	/**
	 * Add the owner that earlier releases recorded in the process table.
	 */
	private SchemaState withOwner(SchemaState state) {
		if (state.version() >= Migration.OWNER.version()) {
			return state;
		}
		return jdbc()
			.query("SELECT SPEC FROM " + table("PROCESS")
					+ " WHERE PROCESS_ID = ' application' AND HUB_ID = ' application'",
					(row, number) -> new SchemaState(state.version(), state.dataVersion(),
							new String(row.getBytes(1), StandardCharsets.UTF_8), state.lock()))
			.stream()
			.findFirst()
			.orElse(state);
	}

	private void runScript(Migration migration) {
		logger.debug("Running " + migration.scriptName());
		try {
			retryWhileLocked(() -> this.connection.execute(migration, this::commit));
		}
		catch (DataAccessException ex) {
			throw scriptFailure(migration, ex);
		}
	}

	private SchemaException scriptFailure(Migration migration, DataAccessException failure) {
		return new SchemaException(SchemaMigrator.INITIALIZE,
				"The tables %s of the process store cannot be created or migrated, because %s has failed: %s"
					.formatted(table("*"), migration.scriptName(), ErrorText.rootMessage(failure)),
				"Let the database user create and alter the tables, or run the scripts in %s, for example in Flyway or Liquibase."
					.formatted(SchemaMigrator.location(vendor())),
				failure);
	}

	private void convert(Migration migration) {
		logger.debug("Converting the rows to version " + migration.version());
		try {
			retryWhileLocked(() -> {
				migration.conversion().convert(this);
				jdbc().update("UPDATE " + table("SCHEMA") + " SET DATA_VERSION = ? WHERE ID = 1", migration.version());
			});
		}
		catch (DataAccessException ex) {
			throw new SchemaException("",
					"The rows of the tables %s cannot be converted to schema version %d: %s".formatted(table("*"),
							migration.version(), ErrorText.rootMessage(ex)),
					"Let the database user read and change all of these tables, and start again. The migration then continues.",
					ex);
		}
	}

	private void retryWhileLocked(Runnable step) {
		for (int attempt = 1;; attempt++) {
			try {
				step.run();
				commit();
				return;
			}
			catch (DataAccessException ex) {
				if (!this.connection.isLockFailure(ex)) {
					throw ex;
				}
				if (attempt == this.limits.lockAttempts()) {
					throw new SchemaException("",
							"The tables %s cannot be migrated, because another session keeps one of them locked: %s"
								.formatted(table("*"), ErrorText.rootMessage(ex)),
							"End the transaction that uses the table, such as a backup or a report, and start again. "
									+ "The migration then continues.",
							ex);
				}
				logger.warn("The migration of the tables %s is waiting for a lock".formatted(table("*")));
				this.lock.pause(RETRY_MILLIS);
			}
		}
	}

	@Override
	public JdbcTemplate jdbc() {
		return this.connection.jdbc();
	}

	@Override
	public String table(String name) {
		return this.connection.prefix() + name;
	}

	@Override
	public Vendor vendor() {
		return this.connection.vendor();
	}

	@Override
	public Instant now() {
		return this.clock.instant();
	}

	@Override
	public void commit() {
		this.lock.commit();
	}

	/**
	 * How long a migration waits for others.
	 *
	 * @param lease the time after which a silent node loses the migration lock
	 * @param lockAttempts how often a step is tried while a table is locked
	 */
	record Limits(Duration lease, int lockAttempts) {

		static final Limits DEFAULT = new Limits(Duration.ofSeconds(10), 20);

	}

}
