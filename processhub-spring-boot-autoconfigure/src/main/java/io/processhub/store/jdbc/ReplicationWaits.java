/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ReflectionUtils;

/**
 * Detects that a cancel has ended the wait of a commit for a synchronous standby. The
 * database reports such a commit as successful, although a failover may lose it. This
 * class turns it into a failure with an unknown outcome, like a lost reply to
 * {@code COMMIT}. Every commit that the library relies on must be verified here.
 * <ul>
 * <li>PostgreSQL stops waiting after any cancel request, such as that of a JDBC query
 * timeout, of a pooler or of {@code pg_cancel_backend}, and sends a warning.</li>
 * <li>MariaDB stops waiting after {@code KILL QUERY}, but not after
 * {@code max_statement_time}. The only trace is a global counter, so all commits that are
 * in flight at that moment fail. They may indeed be affected, because one session waits
 * for a whole group of commits.</li>
 * <li>MySQL keeps waiting, and H2 has no standby.</li>
 * </ul>
 * For internal use by the auto-configuration.
 *
 * @since 0.1.0
 * @see ReplicationBarrier
 */
public final class ReplicationWaits {

	/**
	 * An expression that keeps PostgreSQL from suppressing the warning in the current
	 * transaction.
	 */
	static final String ENABLE_WARNINGS = "CASE WHEN CURRENT_SETTING('client_min_messages') = 'error' "
			+ "THEN SET_CONFIG('client_min_messages', 'warning', TRUE) END";

	private static final String RESOLUTION_UNKNOWN = "08007";

	/**
	 * The time after which a commit may have waited for a standby, although no
	 * synchronous replication is known.
	 */
	private static final Duration SLOW_COMMIT = Duration.ofMillis(200);

	private static final String WAITING = "Rpl_semi_sync_master_status";

	private static final String UNACKNOWLEDGED = "Rpl_semi_sync_master_no_tx";

	private final InstantSource clock;

	private volatile @Nullable Dialect dialect;

	/**
	 * Whether MariaDB may replicate semisynchronously. Otherwise fast commits need no
	 * further statement.
	 */
	private volatile boolean semisynchronous = true;

	/**
	 * Create an instance for the connections to one database.
	 * @param clock measures the duration of commits
	 */
	public ReplicationWaits(InstantSource clock) {
		this.clock = clock;
	}

	/**
	 * Begin to watch the commits of a connection.
	 * @param connection a connection that is about to commit
	 * @return the check to run after the commit
	 * @throws SQLException if the database cannot be queried
	 */
	public Wait begin(Connection connection) throws SQLException {
		return switch (dialect(connection)) {
			case PostgresqlDialect _ -> {
				// Not every pool clears the warnings of earlier transactions
				takeCancelWarning(connection);
				yield () -> failIf(takeCancelWarning(connection));
			}
			case MariadbDialect _ -> beginOnMariadb(connection);
			case MysqlDialect _, H2Dialect _ -> () -> {
			};
		};
	}

	private Wait beginOnMariadb(Connection connection) throws SQLException {
		SemisyncStatus before = this.semisynchronous ? readStatus(connection) : null;
		BooleanSupplier slow = startTimer();
		return () -> {
			if ((before != null) ? before.waiting() : slow.getAsBoolean()) {
				SemisyncStatus after = readStatus(connection);
				// A server that has stopped waiting is asynchronous by its own settings
				failIf(after.waiting() && after.unacknowledged() != ((before != null) ? before.unacknowledged() : 0));
			}
		};
	}

	/**
	 * Return a check of whether enough time has passed since this call for a commit to
	 * have waited for a standby.
	 */
	BooleanSupplier startTimer() {
		long start = this.clock.millis();
		return () -> this.clock.millis() - start > SLOW_COMMIT.toMillis();
	}

	/**
	 * Verify the commit of a statement that has run in auto-commit mode. PostgreSQL's
	 * driver adds the warning to the statement instead of the connection.
	 * @param statement the executed statement
	 * @throws SQLException if the outcome is unknown
	 */
	public static void verify(Statement statement) throws SQLException {
		failIf(hasCancelWarning(statement.getWarnings()));
	}

	/**
	 * Return whether the settings of a session keep PostgreSQL from reporting a cancel.
	 * @param connection a connection in auto-commit mode
	 * @return whether a cancel would go unnoticed
	 * @throws SQLException if the database cannot be queried
	 */
	public boolean suppressesWarning(Connection connection) throws SQLException {
		return dialect(connection) instanceof PostgresqlDialect
				&& isTrue(connection, "CURRENT_SETTING('client_min_messages') = 'error'");
	}

	/**
	 * Return whether the database lets commits wait for a standby, and shows them to
	 * other sessions if that wait ends early.
	 */
	boolean isSynchronous(Connection connection) throws SQLException {
		Dialect database = dialect(connection);
		if (!(database instanceof PostgresqlDialect)) {
			return database instanceof MariadbDialect && readStatus(connection).waiting();
		}
		return isTrue(connection, "CURRENT_SETTING('synchronous_standby_names') <> ''");
	}

	private static boolean isTrue(Connection connection, String condition) throws SQLException {
		try (Statement statement = connection.createStatement();
				ResultSet row = statement.executeQuery("SELECT " + condition)) {
			return row.next() && row.getBoolean(1);
		}
	}

	/**
	 * Return whether the database is known to be one whose commits no cancel can affect.
	 */
	boolean isUnaffected() {
		Dialect known = this.dialect;
		return known != null && !(known instanceof PostgresqlDialect) && !(known instanceof MariadbDialect);
	}

	Dialect dialect(Connection connection) throws SQLException {
		Dialect known = this.dialect;
		if (known == null) {
			known = Dialect.of(connection);
			this.dialect = known;
		}
		return known;
	}

	private SemisyncStatus readStatus(Connection connection) throws SQLException {
		Map<String, String> values = RollbackCounters.show(connection,
				"SHOW GLOBAL STATUS WHERE Variable_name IN ('%s', '%s')".formatted(WAITING, UNACKNOWLEDGED));
		SemisyncStatus status = new SemisyncStatus("ON".equals(values.get(WAITING)),
				Long.parseLong(values.getOrDefault(UNACKNOWLEDGED, "0")));
		// A server that has stopped waiting resumes when its standby has caught up
		this.semisynchronous = status.waiting() || status.unacknowledged() > 0;
		return status;
	}

	private static boolean takeCancelWarning(Connection connection) throws SQLException {
		boolean found = hasCancelWarning(connection.getWarnings());
		if (found) {
			connection.clearWarnings();
		}
		return found;
	}

	/**
	 * Search for PostgreSQL's warning. It has no SQL state of its own, and the server may
	 * translate its text, but not the name of the routine that has raised it.
	 */
	private static boolean hasCancelWarning(@Nullable SQLWarning first) {
		for (SQLWarning warning = first; warning != null; warning = warning.getNextWarning()) {
			if (String.valueOf(warning.getMessage()).contains("canceling wait for synchronous replication")
					|| "SyncRepWaitForLSN".equals(invoke(invoke(warning, "getServerErrorMessage"), "getRoutine"))) {
				return true;
			}
		}
		return false;
	}

	private static @Nullable Object invoke(@Nullable Object target, String name) {
		Method getter = (target != null) ? ReflectionUtils.findMethod(target.getClass(), name) : null;
		return (getter != null) ? ReflectionUtils.invokeMethod(getter, target) : null;
	}

	private static void failIf(boolean cancelled) throws SQLException {
		if (cancelled) {
			throw new SQLException("The wait for the synchronous standby was cancelled. The primary database has "
					+ "committed the transaction, but a failover may lose it", RESOLUTION_UNKNOWN);
		}
	}

	/**
	 * The wait of a commit for the standby.
	 */
	@FunctionalInterface
	public interface Wait {

		/**
		 * Check that no cancel has ended the wait.
		 * @throws SQLException if the outcome of the commit is unknown
		 */
		void verify() throws SQLException;

	}

	/**
	 * The status of MariaDB's semisynchronous replication.
	 *
	 * @param waiting whether commits wait for a standby
	 * @param unacknowledged the number of commits that have ended without an
	 * acknowledgement
	 */
	private record SemisyncStatus(boolean waiting, long unacknowledged) {
	}

}
