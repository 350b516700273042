/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

import org.jspecify.annotations.Nullable;

/**
 * {@link TransactionProbe} for MySQL and MariaDB.
 * <p>
 * The outcome check can confuse a rollback to an unmanaged savepoint with a deadlock,
 * which rolls back the whole transaction. The check cannot distinguish these events if
 * the rollback to the savepoint undoes everything that ProcessHub has written since the
 * check started, or since an implicit commit. ProcessHub then consults the server's
 * rollback counters, and fails the commit if the counters suggest a deadlock. Detecting a
 * deadlock from the counters has these limits:
 * <ul>
 * <li>In the counters, several failed statements look the same as a deadlock. The commit
 * therefore fails if the counters suggest that more than one statement has failed.
 * ProcessHub counts the failures from the start of the check until its own first write
 * after the rollback to the savepoint, or until the commit.</li>
 * <li>If the application sets the savepoint before all other statements of the
 * transaction, even a single failed statement looks like a deadlock. The commit then
 * fails if any session on the server has meanwhile had a deadlock (MariaDB) or has waited
 * for a row lock (MySQL). If the server uses {@code innodb_snapshot_isolation}, {@code
 * innodb_rollback_on_timeout} or Galera, that commit fails regardless of what other
 * sessions have done. These features can roll back a transaction without a deadlock, so
 * the counters cannot rule out a full rollback.</li>
 * <li>The transaction can deadlock with a concurrent DDL statement or {@code LOCK
 * TABLES}. In the counters, this kind of deadlock looks like a rollback to a savepoint.
 * The check misses the deadlock if the application catches it and also attempts a
 * rollback to an unmanaged savepoint, even if that attempt fails.</li>
 * <li>ProcessHub does not read the counters in the transaction of a handler or a task.
 * There, a rollback to a savepoint can be confused with a deadlock only after an implicit
 * commit. If a rollback to an unmanaged savepoint undoes all of ProcessHub's writes since
 * the implicit commit, the final commit fails.</li>
 * </ul>
 */
final class MysqlTransactionProbe extends MarkerTransactionProbe {

	/**
	 * The session's rollback counters from just before the marker was inserted, or
	 * {@code null} if there is no marker yet or it was inserted when the transaction
	 * began.
	 */
	private @Nullable RollbackCounters counters;

	MysqlTransactionProbe(Connection connection, TransactionMarkers markers) throws SQLException {
		super(connection, markers);
	}

	@Override
	boolean increment(long writes) throws SQLException {
		return this.markers.incrementWithoutGapLock(this.connection, this.id, writes);
	}

	@Override
	void watchSavepoints() throws SQLException {
		this.counters = RollbackCounters.read(this.connection);
	}

	@Override
	public void savepointRollback(Object savepoint) {
		super.savepointRollback(savepoint);
		if (this.counters != null) {
			this.counters = this.counters.withKnownSavepointRollback();
		}
	}

	@Override
	boolean hasRolledBackToSavepoint() throws SQLException {
		return this.counters != null && this.counters.showSavepointRollbackOnly(this.connection);
	}

	/**
	 * Confirm a reported rollback only if the connection still has its original session.
	 * A driver with failover silently reconnects after it has lost the reply to
	 * {@code COMMIT}, so the transaction may have committed. A new session is recognized
	 * by its {@code Com_insert} counter, which is still 0.
	 */
	@Override
	public boolean confirmsRollback(TransactionOutcome reported) throws SQLException {
		if (reported != TransactionOutcome.ROLLED_BACK) {
			return false;
		}
		try (Statement statement = this.connection.createStatement();
				ResultSet result = statement.executeQuery("SHOW SESSION STATUS LIKE 'Com_insert'")) {
			return result.next() && result.getLong(2) > 0;
		}
	}

}
