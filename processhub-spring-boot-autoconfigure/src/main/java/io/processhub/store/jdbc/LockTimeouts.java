/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.logging.ErrorText;
import io.processhub.store.EntryLockedException;
import io.processhub.store.HandledMessage;
import io.processhub.store.MessageChange;
import io.processhub.store.NewMessage;
import io.processhub.store.RequestChange;
import io.processhub.store.jdbc.Dialect.Reset;
import io.processhub.store.jdbc.Dialect.SessionSetting;

/**
 * Limits how long the store's own transactions wait for a row lock, and reports the
 * timeout as an {@link EntryLockedException}.
 * <p>
 * A transaction normally waits long enough for a concurrent commit to finish. After a
 * timeout, the engine needs many requests to find and retry the locked entries, so all
 * transactions <em>fail fast</em> for a while. Two databases differ:
 * <ul>
 * <li>MariaDB always fails fast. Its driver pipelines a batch, so the timeout would
 * elapse once for each locked row.</li>
 * <li>MySQL has no timeout below one second. To fail fast, a write first tests its rows
 * with {@code NOWAIT}.</li>
 * </ul>
 */
final class LockTimeouts {

	private static final int TIMEOUT_MILLIS = 250;

	private static final int FAIL_FAST_TIMEOUT_MILLIS = 1;

	private static final long FAIL_FAST_PERIOD_MILLIS = 10_000;

	private static final String TABLE_LOCKS = """
			SELECT COUNT(*) > 0 FROM PG_LOCKS
			WHERE LOCKTYPE = 'relation' AND RELATION IN (TO_REGCLASS(?), TO_REGCLASS(?), TO_REGCLASS(?), TO_REGCLASS(?))
				AND DATABASE = (SELECT OID FROM PG_DATABASE WHERE DATNAME = CURRENT_DATABASE())
				AND MODE IN ('ShareLock', 'ShareRowExclusiveLock', 'ExclusiveLock', 'AccessExclusiveLock')""";

	private final JdbcTemplate jdbc;

	private final String processTable;

	private final String messageTable;

	private final String journalTable;

	private final String requestTable;

	private final Clock clock;

	private volatile @Nullable Dialect dialect;

	/**
	 * The timeout with which the pool provides its connections, in the unit of the
	 * database.
	 */
	private volatile long sessionTimeout;

	private volatile @Nullable Long failingFastSince;

	LockTimeouts(DataSource dataSource, String tablePrefix, Clock clock) {
		this.jdbc = new JdbcTemplate(dataSource);
		this.processTable = tablePrefix + "PROCESS";
		this.messageTable = tablePrefix + "MESSAGE";
		this.journalTable = tablePrefix + "JOURNAL";
		this.requestTable = tablePrefix + "REQUEST";
		this.clock = clock;
	}

	void detectDefaults(Connection connection) throws SQLException {
		Dialect detected = Dialect.of(connection);
		SessionSetting setting = detected.sessionLockTimeout();
		if (setting != null) {
			try (Statement statement = connection.createStatement();
					ResultSet row = statement.executeQuery(setting.query())) {
				row.next();
				this.sessionTimeout = row.getLong(1);
			}
		}
		this.dialect = detected;
	}

	private Dialect dialect() {
		return Objects.requireNonNull(this.dialect);
	}

	/**
	 * Return the current timeout in the unit of the database: seconds on MySQL and
	 * MariaDB, otherwise milliseconds.
	 */
	int timeout() {
		return dialect().lockTimeout(isFailingFast() ? FAIL_FAST_TIMEOUT_MILLIS : TIMEOUT_MILLIS);
	}

	private boolean isFailingFast() {
		Long since = this.failingFastSince;
		return since != null && Math.abs(this.clock.millis() - since) < FAIL_FAST_PERIOD_MILLIS;
	}

	/**
	 * Run the statements of the current transaction with the timeout, on a database where
	 * the timeout is a setting of the session. The setting is restored, because the
	 * application may share the pool.
	 */
	<T extends @Nullable Object> T withSessionTimeout(Supplier<T> statements) {
		int timeout = timeout();
		SessionSetting setting = dialect().sessionLockTimeout();
		if (setting == null || timeout == this.sessionTimeout) {
			return statements.get();
		}
		String set = setting.assignment();
		this.jdbc.execute(set + timeout);
		Reset reset = () -> this.jdbc.execute(set + this.sessionTimeout);
		try (reset) {
			return statements.get();
		}
	}

	/**
	 * Translate the failure of a transaction that has ended.
	 */
	RuntimeException translate(RuntimeException failure) {
		if (!dialect().isLockFailure(failure)) {
			return failure;
		}
		if (!isFailingFast()) {
			if (isTableLocked()) {
				return failure;
			}
			this.failingFastSince = this.clock.millis();
		}
		return new EntryLockedException(ErrorText.rootMessage(failure), failure);
	}

	/**
	 * Return whether a whole table is locked, which is an outage. PostgreSQL has the same
	 * timeout for tables as for rows.
	 */
	private boolean isTableLocked() {
		return this.dialect instanceof PostgresqlDialect && Boolean.TRUE.equals(this.jdbc.queryForObject(TABLE_LOCKS,
				Boolean.class, this.processTable, this.messageTable, this.journalTable, this.requestTable));
	}

	void checkProcesses(String hub, Stream<String> ids) {
		check(this.processTable, "PROCESS_ID", hub, ids);
	}

	void checkMessages(String hub, Stream<Long> ids) {
		check(this.messageTable, "ID", hub, ids);
	}

	void checkKeys(String hub, Stream<@Nullable String> keys) {
		check(this.messageTable, "MESSAGE_KEY", hub, keys.filter(Objects::nonNull));
	}

	void checkChanges(String hub, Supplier<Stream<? extends @Nullable MessageChange>> changes) {
		checkMessages(hub,
				changes.get()
					.filter(HandledMessage.class::isInstance)
					.map(HandledMessage.class::cast)
					.map(HandledMessage::id));
		checkKeys(hub,
				changes.get().filter(NewMessage.class::isInstance).map(NewMessage.class::cast).map(NewMessage::key));
		check(this.requestTable, "REQUEST_ID", hub,
				changes.get()
					.filter((change) -> change instanceof RequestChange && !(change instanceof RequestChange.Open))
					.map(RequestChange.class::cast)
					.map(RequestChange::requestId));
	}

	/**
	 * While MySQL fails fast, lock rows in the current transaction without waiting. Each
	 * value has its own query, because MySQL may scan other rows for a list of values.
	 */
	private void check(String table, String column, String hub, Stream<?> values) {
		if (!(this.dialect instanceof MysqlDialect) || !isFailingFast()) {
			return;
		}
		String query = "(SELECT HUB_ID FROM " + table + " WHERE " + column + " = ? AND HUB_ID = ? FOR UPDATE NOWAIT)";
		List<?> all = values.toList();
		for (int from = 0; from < all.size(); from += RowsById.BATCH_SIZE) {
			List<?> some = all.subList(from, Math.min(from + RowsById.BATCH_SIZE, all.size()));
			this.jdbc.queryForList(String.join(" UNION ALL ", Collections.nCopies(some.size(), query)),
					some.stream().flatMap((value) -> Stream.of(value, hub)).toArray());
		}
	}

}
