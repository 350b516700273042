/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.transaction.TransactionSystemException;

import io.processhub.logging.ErrorText;

/**
 * Verifies that the commit of an application's transaction has completed its
 * {@linkplain ReplicationWaits wait for the standby}.
 */
final class JoinedCommit {

	private final Connection connection;

	private final TransactionWatches watches;

	private final ReplicationWaits.Wait wait;

	private final BooleanSupplier slow;

	private boolean checked;

	private @Nullable Exception failure;

	JoinedCommit(Connection connection, TransactionWatches watches) {
		this.connection = connection;
		this.watches = watches;
		this.wait = begin(connection, watches.waits());
		this.slow = watches.waits().startTimer();
	}

	private static ReplicationWaits.Wait begin(Connection connection, ReplicationWaits waits) {
		try {
			return waits.begin(connection);
		}
		catch (SQLException ex) {
			return () -> {
				throw ex;
			};
		}
	}

	/**
	 * Make the commit wait for the standby even if the transaction has changed nothing.
	 * On the other databases, the {@link MarkerTransactionProbe} has already written.
	 */
	void forceWait() {
		try {
			if (this.watches.waits().dialect(this.connection) instanceof PostgresqlDialect) {
				this.watches.markers().insertAndDelete(this.connection, TransactionMarkers.nextId());
			}
		}
		catch (SQLException ex) {
			throw new UncategorizedSQLException("Write of a marker", null, ex);
		}
	}

	/**
	 * Fail the commit that the transaction manager is about to report as successful,
	 * unless it is confirmed.
	 */
	void verify() {
		Exception cause = check();
		if (cause != null) {
			throw new TransactionSystemException(
					"The outcome of the transaction is unknown: " + ErrorText.rootMessage(cause), cause);
		}
	}

	/**
	 * Return whether a commit that the database has reported is as durable as its
	 * replication promises.
	 */
	boolean isConfirmed() {
		return check() == null;
	}

	void outcomeUnknown() {
		this.watches.barrier().require();
	}

	private @Nullable Exception check() {
		if (!this.checked && !this.watches.waits().isUnaffected()) {
			this.checked = true;
			try {
				if (!this.connection.isClosed()) {
					this.wait.verify();
				}
				else if (this.slow.getAsBoolean()) {
					// Hibernate has released the connection, and with it the warnings
					this.watches.barrier().require();
					this.watches.barrier().await();
				}
			}
			catch (SQLException | DataAccessException ex) {
				this.failure = ex;
			}
		}
		return this.failure;
	}

}
