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
		if (dialect(jdbc) != Dialect.POSTGRESQL || !isSerializable(jdbc)) {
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
		LockTimeouts.Reset reset = shortenLockTimeout(jdbc, current);
		try (reset) {
			return statements.getAsBoolean();
		}
		catch (RuntimeException ex) {
			throw current.isLockFailure(ex) ? new EntryLockedException(ErrorText.rootMessage(ex), ex) : ex;
		}
	}

	private static LockTimeouts.Reset shortenLockTimeout(JdbcTemplate jdbc, Dialect dialect) {
		return switch (dialect) {
			case POSTGRESQL -> {
				String previous = jdbc.queryForObject(
						"SELECT P.*, SET_CONFIG('lock_timeout', '20', TRUE) FROM (SELECT CURRENT_SETTING('lock_timeout') OFFSET 0) P",
						(row, number) -> row.getString(1));
				yield () -> jdbc.queryForList("SELECT SET_CONFIG('lock_timeout', ?, TRUE)", previous);
			}
			case MYSQL, MARIADB -> {
				jdbc.execute("SET @processhub_lock_timeout = @@innodb_lock_wait_timeout, innodb_lock_wait_timeout = "
						+ ((dialect == Dialect.MYSQL) ? 1 : 0));
				yield () -> jdbc.execute("SET innodb_lock_wait_timeout = @processhub_lock_timeout");
			}
			case H2 -> {
				Long previous = jdbc.queryForObject("SELECT LOCK_TIMEOUT()", Long.class);
				jdbc.execute("SET LOCK_TIMEOUT 20");
				yield () -> jdbc.execute("SET LOCK_TIMEOUT " + previous);
			}
			case OTHER -> () -> {
			};
		};
	}

	/**
	 * Return the idempotency keys of the current transaction.
	 * @return {@code null} if the database has no gap locks, or if the store has no pool
	 * of its own. Waiting for a second connection of the application's pool could
	 * deadlock
	 */
	@Nullable InnodbKeys keys(JdbcTemplate jdbc, TransactionWatch transaction) {
		Dialect current = dialect(jdbc);
		boolean innodb = current == Dialect.MYSQL || current == Dialect.MARIADB;
		return (innodb && JdbcStoreTransaction.bound(this.database) == null)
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
