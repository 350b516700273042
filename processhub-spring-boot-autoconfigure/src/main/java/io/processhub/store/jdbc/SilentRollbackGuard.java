/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.sql.SQLException;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import io.processhub.logging.EscapingLog;

/**
 * Makes the commit of a transaction fail if the database has already rolled it back. An
 * application that catches the exception of a failed statement would otherwise not notice
 * such a rollback.
 * <p>
 * The {@link CommitVerifier} runs the check. If the transaction manager has no verifier,
 * the check runs in {@link #beforeCompletion()}, because Spring calls that method after
 * all {@code beforeCommit} callbacks, even on a synchronization that one of those
 * callbacks has registered. Spring ignores exceptions from that method, so the
 * transaction is marked as rollback-only instead, and its manager throws an
 * {@link UnexpectedRollbackException}.
 */
final class SilentRollbackGuard implements TransactionSynchronization {

	private static final Log logger = EscapingLog.of(SilentRollbackGuard.class);

	private final ConnectionHolder holder;

	private final Connection connection;

	private final TransactionProbe probe;

	private boolean commitRequested;

	private boolean checked;

	/**
	 * Whether the transaction cannot commit before the {@link CommitVerifier} has run the
	 * check.
	 */
	private final boolean deferred;

	private @Nullable Exception cause;

	SilentRollbackGuard(ConnectionHolder holder, TransactionProbe probe) {
		this.holder = holder;
		this.connection = holder.getConnection();
		this.probe = probe;
		this.deferred = !ConnectionSynchronizations.isSuspended(holder) && CommitVerifier.register(this::check);
	}

	@Override
	public void beforeCommit(boolean readOnly) {
		this.commitRequested = true;
	}

	@Override
	public void beforeCompletion() {
		run(this.probe::beforeCompletion);
		if (!this.deferred) {
			check();
		}
		if (this.cause != null) {
			this.holder.setRollbackOnly();
			JpaTransactions.setRollbackOnly(this.connection);
		}
	}

	/**
	 * Check whether the database has already rolled the transaction back. If so, or if
	 * the check itself fails, roll back the connection, to discard any statements that
	 * have run since.
	 * @return the {@link #cause()}
	 */
	@Nullable Exception check() {
		this.checked = true;
		if (this.cause == null) {
			run(this.probe::verify);
		}
		return this.cause;
	}

	private void run(ProbeStep step) {
		try {
			step.run();
		}
		catch (SQLException | RuntimeException ex) {
			// Roll back the connection directly. Marking the transaction as rollback-only
			// is not enough this late, because its manager would still commit the
			// connection
			if (discardChanges() || this.deferred) {
				this.cause = ex;
			}
			if (this.commitRequested) {
				logger
					.warn(("Transaction '%s' cannot commit because the database has already ended it: the connection was "
							+ "lost, or the application has caught an error or a deadlock. Retry the whole transaction instead of "
							+ "the statement. The check failed with: %s")
						.formatted(TransactionSynchronizationManager.getCurrentTransactionName(), ex));
			}
		}
	}

	/**
	 * Roll back a transaction that has failed before the check, and thus before a
	 * {@code COMMIT} was sent.
	 * @return whether the transaction is known to be rolled back
	 */
	boolean discardIfUnchecked() {
		return this.deferred && !this.checked && discardChanges();
	}

	private boolean discardChanges() {
		try {
			try {
				// Hibernate restores auto-commit after its own rollback
				if (!this.connection.getAutoCommit()) {
					this.connection.rollback();
				}
			}
			catch (SQLException ex) {
				if (!this.connection.isClosed()) {
					this.connection.abort(Runnable::run);
				}
			}
			return true;
		}
		catch (SQLException ex) {
			logger.debug("Could neither roll back nor abort the connection", ex);
			return false;
		}
	}

	boolean isCommitRequested() {
		return this.commitRequested;
	}

	boolean isChecked() {
		return this.checked;
	}

	/**
	 * Return the exception with which {@link #check()} has detected a rollback, or
	 * {@code null} if it has detected none.
	 */
	@Nullable Exception cause() {
		return this.cause;
	}

	private interface ProbeStep {

		void run() throws SQLException;

	}

}
