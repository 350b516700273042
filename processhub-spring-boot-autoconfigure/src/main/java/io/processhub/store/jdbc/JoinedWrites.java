/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.util.Objects;
import java.util.function.BooleanSupplier;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import io.processhub.logging.ErrorText;
import io.processhub.store.EntryLockedException;

/**
 * Keeps the store's writes in a transaction of the application from locking more than
 * their own rows, at the isolation level that the application has chosen.
 */
final class JoinedWrites {

	private static final String READ_PLANNER = "SELECT CURRENT_SETTING('enable_seqscan'), CURRENT_SETTING('plan_cache_mode')";

	private static final String SET_PLANNER = "SET_CONFIG('enable_seqscan', ?, TRUE), SET_CONFIG('plan_cache_mode', ?, TRUE)";

	private final DataSource database;

	private final String messageTable;

	private volatile @Nullable Dialect dialect;

	private volatile @Nullable Integer defaultIsolation;

	/**
	 * Create a new {@code JoinedWrites}.
	 * @param database the data source for the store's own connections
	 */
	JoinedWrites(DataSource database, String messageTable) {
		this.database = database;
		this.messageTable = messageTable;
	}

	/**
	 * Run statements that select their rows by key. PostgreSQL prefers to scan a small
	 * table, and in a serializable transaction that scan conflicts with every other write
	 * to the table. Such a transaction therefore runs the statements without sequential
	 * scans and without cached plans.
	 */
	boolean byIndex(JdbcTemplate jdbc, BooleanSupplier statements) {
		if (!(dialect(jdbc) instanceof PostgresqlDialect) || !isSerializable(jdbc)) {
			return statements.getAsBoolean();
		}
		// OFFSET makes the subquery read the settings before they are changed
		Object[] previous = jdbc.queryForObject(
				"SELECT P.*, " + SET_PLANNER + " FROM (" + READ_PLANNER + " OFFSET 0) P",
				(row, number) -> new Object[] { row.getString(1), row.getString(2) }, "off", "force_custom_plan");
		// A failed statement aborts the transaction, which also restores the settings
		boolean result = statements.getAsBoolean();
		jdbc.queryForList("SELECT " + SET_PLANNER, previous);
		return result;
	}

	boolean isSerializable(JdbcTemplate jdbc) {
		Integer level = TransactionSynchronizationManager.getCurrentTransactionIsolationLevel();
		if (level == null && this.defaultIsolation == null) {
			this.defaultIsolation = jdbc.execute(Connection::getTransactionIsolation);
		}
		return Objects.equals((level != null) ? level : this.defaultIsolation, Connection.TRANSACTION_SERIALIZABLE);
	}

	/**
	 * Run statements with the shortest practical lock timeout, and then restore the
	 * timeout of the application.
	 * @throws EntryLockedException if a statement meets a lock
	 */
	boolean failIfLocked(JdbcTemplate jdbc, BooleanSupplier statements) {
		Dialect current = dialect(jdbc);
		Dialect.Reset reset = current.shortenLockTimeout(jdbc);
		try (reset) {
			return statements.getAsBoolean();
		}
		catch (RuntimeException ex) {
			throw current.isLockFailure(ex) ? new EntryLockedException(ErrorText.rootMessage(ex), ex) : ex;
		}
	}

	/**
	 * Return the idempotency keys of the current transaction.
	 * @return {@code null} if the database has no gap locks, or if the store has no pool
	 * of its own. Waiting for a second connection of the application's pool could
	 * deadlock
	 */
	@Nullable InnodbKeys keys(JdbcTemplate jdbc, TransactionWatch transaction) {
		Dialect current = dialect(jdbc);
		return (current instanceof InnodbDialect && JdbcStoreTransaction.bound(this.database) == null)
				? InnodbKeys.of(transaction, jdbc, this.database, this.messageTable, current) : null;
	}

	private Dialect dialect(JdbcTemplate jdbc) {
		Dialect known = this.dialect;
		if (known == null) {
			known = Dialect.of(jdbc);
			this.dialect = known;
		}
		return known;
	}

}
