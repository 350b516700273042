/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

import javax.sql.DataSource;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessResourceFailureException;

import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;

/**
 * Keeps the store from taking an unreplicated commit for a durable one. A commit whose
 * wait for the synchronous standby was {@linkplain ReplicationWaits cancelled}, or whose
 * session was terminated, is visible on the primary. A retry would find its rows, write
 * nothing, and succeed without waiting for the standby.
 * <p>
 * After a commit with an unknown outcome, the store therefore runs no request until it
 * has committed a <em>barrier</em>: a write without an effect. The standby receives
 * commits in order, so its acknowledgement of the barrier covers all earlier commits.
 * <p>
 * Other nodes do not know of the unknown outcome, and can read the rows. Their own writes
 * still wait for the standby.
 */
final class ReplicationBarrier {

	private static final Log logger = EscapingLog.of(ReplicationBarrier.class);

	private static final String POSTGRESQL_SETTINGS = ReadCommittedTransactions.LOCAL_SETTINGS
			+ "%s; SET LOCAL lock_timeout = 250";

	private final DataSource dataSource;

	private final TransactionMarkers markers;

	private final ReplicationWaits waits;

	/**
	 * The same for all barriers. A session that waits for the standby outlives its closed
	 * connection, and its lock keeps further barriers from using up the connections of
	 * the server.
	 */
	private final String markerId = TransactionMarkers.nextId();

	private final AtomicLong required = new AtomicLong();

	private final Lock lock = new ReentrantLock();

	private volatile long passed;

	private volatile @Nullable SQLException lastFailure;

	ReplicationBarrier(DataSource dataSource, TransactionMarkers markers, ReplicationWaits waits) {
		this.dataSource = dataSource;
		this.markers = markers;
		this.waits = waits;
	}

	/**
	 * Record that a commit has an unknown outcome.
	 */
	void require() {
		if (!this.waits.isUnaffected()) {
			this.required.incrementAndGet();
		}
	}

	/**
	 * Wait until the commits with an unknown outcome are either replicated or lost.
	 */
	void await() {
		long needed = this.required.get();
		if (this.passed >= needed) {
			return;
		}
		SQLException earlier = this.lastFailure;
		this.lock.lock();
		try {
			if (this.passed < needed) {
				// Share a failure with the threads that have waited, so that their
				// timeouts do not add up
				SQLException failure = this.lastFailure;
				if (failure != null && failure != earlier) {
					throw failure;
				}
				long covered = this.required.get();
				commit();
				this.passed = covered;
			}
		}
		catch (SQLException ex) {
			this.lastFailure = ex;
			throw new DataAccessResourceFailureException(
					"The database has not confirmed a write since a commit with an unknown outcome: "
							+ ErrorText.message(ex),
					ex);
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Commit without a transaction manager, because the thread may be completing a
	 * transaction of the application.
	 */
	private void commit() throws SQLException {
		try (Connection connection = this.dataSource.getConnection()) {
			boolean autoCommit = connection.getAutoCommit();
			connection.setAutoCommit(false);
			try {
				applySettings(connection);
				if (this.waits.isSynchronous(connection)) {
					this.markers.insertAndDelete(connection, this.markerId);
					ReplicationWaits.Wait wait = this.waits.begin(connection);
					connection.commit();
					wait.verify();
				}
			}
			finally {
				reset(connection, autoCommit);
			}
		}
	}

	private void applySettings(Connection connection) throws SQLException {
		if (this.waits.dialect(connection) instanceof PostgresqlDialect) {
			try (Statement statement = connection.createStatement()) {
				statement.execute(POSTGRESQL_SETTINGS.formatted(ReadCommittedTransactions.idleMillis(connection)));
			}
		}
	}

	private static void reset(Connection connection, boolean autoCommit) {
		try {
			connection.rollback();
			connection.setAutoCommit(autoCommit);
		}
		catch (SQLException ex) {
			logger.trace("The connection is already broken", ex);
		}
	}

}
