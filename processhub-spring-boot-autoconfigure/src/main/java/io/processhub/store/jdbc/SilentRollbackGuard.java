/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.sql.SQLException;

import jakarta.persistence.EntityManager;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Makes the commit of a transaction fail if the database has already rolled it back. An
 * application that catches the exception of a failed statement would otherwise not notice
 * such a rollback.
 * <p>
 * The check runs in {@link #beforeCompletion()}, because Spring calls that method after
 * all {@code beforeCommit} callbacks, even on a synchronization that one of those
 * callbacks has registered. Spring ignores exceptions from that method, so the
 * transaction is marked as rollback-only instead, and its manager throws an
 * {@link UnexpectedRollbackException}.
 */
final class SilentRollbackGuard implements TransactionSynchronization {

	private static final Log logger = LogFactory.getLog(SilentRollbackGuard.class);

	private static final boolean JPA_PRESENT = ClassUtils.isPresent("jakarta.persistence.EntityManager",
			SilentRollbackGuard.class.getClassLoader())
			&& ClassUtils.isPresent("org.springframework.orm.jpa.EntityManagerHolder",
					SilentRollbackGuard.class.getClassLoader());

	private final ConnectionHolder holder;

	private final Connection connection;

	private final TransactionProbe probe;

	private boolean commitRequested;

	private boolean checked;

	private @Nullable Exception cause;

	SilentRollbackGuard(ConnectionHolder holder, TransactionProbe probe) {
		this.holder = holder;
		this.connection = holder.getConnection();
		this.probe = probe;
	}

	@Override
	public void beforeCommit(boolean readOnly) {
		this.commitRequested = true;
	}

	@Override
	public void beforeCompletion() {
		check();
		if (this.cause == null) {
			return;
		}
		if (this.commitRequested) {
			logger.warn(("Transaction '%s' cannot commit because the database has already ended it: the connection was "
					+ "lost, or the application has caught an error or a deadlock. Retry the whole transaction instead of "
					+ "the statement. The check failed with: %s")
				.formatted(TransactionSynchronizationManager.getCurrentTransactionName(), this.cause));
		}
		this.holder.setRollbackOnly();
		if (JPA_PRESENT) {
			Jpa.setRollbackOnly(this.connection);
		}
	}

	/**
	 * Check whether the database has already rolled the transaction back. If so, or if
	 * the check itself fails, roll back the connection, to discard any statements that
	 * have run since.
	 */
	void check() {
		this.checked = true;
		try {
			this.probe.verify();
		}
		catch (SQLException | RuntimeException ex) {
			// Roll back the connection directly. Marking the transaction as rollback-only
			// is not enough this late, because its manager would still commit the
			// connection
			if (discardChanges()) {
				this.cause = ex;
			}
		}
	}

	private boolean discardChanges() {
		try {
			try {
				this.connection.rollback();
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

	/**
	 * Inner class to avoid a hard dependency on JPA.
	 */
	private static final class Jpa {

		static void setRollbackOnly(Connection connection) {
			for (Object resource : TransactionSynchronizationManager.getResourceMap().values()) {
				if (resource instanceof EntityManagerHolder holder && holder.isSynchronizedWithTransaction()) {
					EntityManager manager = holder.getEntityManager();
					if (manager.isJoinedToTransaction()
							&& manager.<Connection, Boolean>callWithConnection((used) -> used == connection)) {
						manager.getTransaction().setRollbackOnly();
					}
				}
			}
		}

	}

}
