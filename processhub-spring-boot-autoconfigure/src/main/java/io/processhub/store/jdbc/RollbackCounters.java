/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The status counters of a MySQL or MariaDB session that distinguish a rollback to a
 * savepoint from a rollback of the whole transaction after a conflict, such as a
 * deadlock.
 * <p>
 * The server counts a rollback once for each participant of the transaction, that is, for
 * InnoDB and for the binary log if it is enabled. A failed statement raises
 * {@code fullRollbacks} by at most one for each participant. A conflict in InnoDB raises
 * it by more, because it rolls back the statement and then the transaction.
 * <p>
 * A rollback to a savepoint counts as a full rollback for a participant that has joined
 * the transaction after the savepoint. Together with a failed statement, it leaves the
 * same session counters as a conflict. In that ambiguous case, a rollback to a savepoint
 * is assumed only if no session of the server has had a conflict in the meantime.
 *
 * @param savepointStatements the number of {@code ROLLBACK TO SAVEPOINT} statements,
 * including those that have failed
 * @param partialRollbacks the rollbacks of a participant to a savepoint
 * @param fullRollbacks the rollbacks of a statement or a transaction in a participant
 * @param conflicts the deadlocks of all sessions or, because MySQL does not report those,
 * their waits for row locks
 */
record RollbackCounters(long savepointStatements, long partialRollbacks, long fullRollbacks, long conflicts) {

	private static final String COUNTERS = "SHOW SESSION STATUS WHERE Variable_name IN ('Com_rollback_to_savepoint', "
			+ "'Handler_savepoint_rollback', 'Handler_rollback', 'Innodb_deadlocks', 'Innodb_row_lock_waits')";

	/**
	 * The server settings that, if enabled, let the server roll back a whole transaction
	 * without a deadlock.
	 */
	private static final List<String> OTHER_CONFLICTS = List.of("innodb_snapshot_isolation",
			"innodb_rollback_on_timeout", "wsrep_on");

	private static final List<String> BINARY_LOG = List.of("log_bin", "sql_log_bin");

	static RollbackCounters read(Connection connection) throws SQLException {
		Map<String, String> status = show(connection, COUNTERS);
		return new RollbackCounters(count(status, "Com_rollback_to_savepoint"),
				count(status, "Handler_savepoint_rollback"), count(status, "Handler_rollback"),
				count(status, status.containsKey("Innodb_deadlocks") ? "Innodb_deadlocks" : "Innodb_row_lock_waits"));
	}

	private static long count(Map<String, String> status, String name) {
		return Long.parseLong(status.getOrDefault(name, "0"));
	}

	/**
	 * Return a copy that counts one more {@code ROLLBACK TO SAVEPOINT} statement. Used
	 * when Spring reports such a rollback, so that a later comparison with the session's
	 * counters detects only the rollbacks that Spring did not report.
	 */
	RollbackCounters withKnownSavepointRollback() {
		return new RollbackCounters(this.savepointStatements + 1, this.partialRollbacks, this.fullRollbacks,
				this.conflicts);
	}

	/**
	 * Return whether the session has rolled back to a savepoint, and only to a savepoint,
	 * since these counters were read. The result is {@code false} if a conflict such as a
	 * deadlock may have rolled back the whole transaction.
	 */
	boolean showSavepointRollbackOnly(Connection connection) throws SQLException {
		RollbackCounters now = read(connection);
		if (now.savepointStatements <= this.savepointStatements) {
			return false;
		}
		Set<String> enabled = enabledSettings(connection);
		int participants = enabled.containsAll(BINARY_LOG) ? 2 : 1;
		long rollbacks = now.fullRollbacks - this.fullRollbacks;
		if (rollbacks <= participants) {
			return true;
		}
		long joinedAfterSavepoint = Math.max(0, participants - (now.partialRollbacks - this.partialRollbacks));
		return rollbacks - joinedAfterSavepoint <= participants && now.conflicts == this.conflicts
				&& Collections.disjoint(enabled, OTHER_CONFLICTS);
	}

	private static Set<String> enabledSettings(Connection connection) throws SQLException {
		String names = Stream.concat(BINARY_LOG.stream(), OTHER_CONFLICTS.stream())
			.collect(Collectors.joining("', '", "('", "')"));
		Map<String, String> settings = show(connection, "SHOW SESSION VARIABLES WHERE Variable_name IN " + names);
		settings.values().removeIf((value) -> !"ON".equals(value));
		return settings.keySet();
	}

	static Map<String, String> show(Connection connection, String sql) throws SQLException {
		Map<String, String> values = new HashMap<>();
		try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(sql)) {
			while (rows.next()) {
				values.put(rows.getString(1), rows.getString(2));
			}
		}
		return values;
	}

}
