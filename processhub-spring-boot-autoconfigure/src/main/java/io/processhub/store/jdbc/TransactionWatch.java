/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

import javax.sql.DataSource;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.core.Ordered;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.Assert;

import io.processhub.logging.EscapingLog;
import io.processhub.state.Projection;

/**
 * Determines the real outcome of an application's transaction in the database, which can
 * differ from the one that its transaction manager reports. The database may have
 * {@link SilentRollbackGuard rolled back silently}. Conversely, a manager reports a
 * rollback after most failures of a commit, even if only the reply to {@code COMMIT} was
 * lost.
 * <p>
 * A reported rollback is therefore trusted only if the database confirms it. The outcome
 * is unknown without that confirmation, and also if an implicit commit, such as one
 * caused by DDL, has already committed writes of the store. The same applies to a
 * reported commit that is not {@linkplain JoinedCommit known to be replicated}.
 */
final class TransactionWatch implements TransactionSynchronization {

	private static final Log logger = EscapingLog.of(TransactionWatch.class);

	private final Key key;

	private final Connection connection;

	/**
	 * The physical connection, which stays open when the pool's proxy is closed.
	 */
	private final Connection driverConnection;

	private final TransactionProbe probe;

	private final SilentRollbackGuard silentRollback;

	private final JoinedCommit commit;

	/**
	 * The hub and process ids of the rows that the transaction has saved.
	 */
	private final Set<List<String>> savedRows = new HashSet<>(2);

	private boolean committed;

	private TransactionOutcome outcome = TransactionOutcome.UNKNOWN;

	private TransactionWatch(Key key, TransactionWatches watches) {
		this.key = key;
		this.connection = key.holder().getConnection();
		this.driverConnection = unwrap(this.connection);
		this.commit = new JoinedCommit(this.connection, watches);
		this.probe = TransactionProbe.start(this.connection, watches.markers());
		this.silentRollback = new SilentRollbackGuard(key.holder(), this.probe);
	}

	private static Connection unwrap(Connection connection) {
		try {
			return Objects.requireNonNullElse(connection.unwrap(Connection.class), connection);
		}
		catch (SQLException ex) {
			return connection;
		}
	}

	/**
	 * Return the watch of the current transaction, and start it if necessary.
	 * @param bound the data source to which the connection of the transaction is bound
	 */
	static TransactionWatch of(DataSource bound, TransactionWatches watches) {
		Object holder = TransactionSynchronizationManager.getResource(bound);
		Assert.state(holder instanceof ConnectionHolder, "The transaction has no JDBC connection");
		Key key = new Key((ConnectionHolder) holder);
		return (TransactionSynchronizationManager.getResource(key) instanceof TransactionWatch watch) ? watch
				: start(key, watches);
	}

	private static TransactionWatch start(Key key, TransactionWatches watches) {
		TransactionWatch watch = new TransactionWatch(key, watches);
		watch.register(watch);
		watch.register(watch.silentRollback);
		TransactionSynchronizationManager.bindResource(key, watch);
		return watch;
	}

	/**
	 * Register a synchronization with the watched transaction.
	 */
	void register(TransactionSynchronization synchronization) {
		ConnectionSynchronizations.register(this.key.holder(), synchronization);
	}

	/**
	 * Observe a transaction that has just begun.
	 */
	void begin() {
		this.probe.begin();
	}

	void beforeLastWrite() {
		this.probe.beforeLastWrite();
	}

	/**
	 * Make the commit wait for a synchronous standby, because the transaction relies on a
	 * row that may not have been replicated.
	 */
	void waitForStandby() {
		this.commit.forceWait();
	}

	/**
	 * Return whether the writes that are made after this call will be committed.
	 * @return completes as {@link TransactionEnd#next()} does
	 */
	CompletionStage<Boolean> end() {
		return TransactionEnd.next((status) -> this.outcome, ConnectionSynchronizations::isOuterSavepoint,
				this::register);
	}

	/**
	 * Record that the transaction locks the row of a process.
	 * @throws IllegalStateException if a suspended transaction of this thread holds that
	 * lock, because the save would wait for its own thread
	 */
	void beforeSave(String hub, String id) {
		List<String> row = List.of(hub, id);
		for (Object resource : TransactionSynchronizationManager.getResourceMap().values()) {
			if (resource instanceof TransactionWatch other && other != this && other.savedRows.contains(row)) {
				throw new IllegalStateException(("A new transaction cannot save the state of process '%s' of hub '%s', "
						+ "because the suspended transaction has already saved that state and holds its lock. Take the "
						+ "checkpoint before the outer transaction saves the state or sends a durable message")
					.formatted(id, hub));
			}
		}
		this.savedRows.add(row);
	}

	/**
	 * Prepare for a write of the store.
	 * @throws UnexpectedRollbackException if the database is known to have rolled the
	 * transaction back
	 */
	void beforeWrite() {
		Exception cause = this.silentRollback.cause();
		if (cause != null) {
			throw rolledBack(cause);
		}
		try {
			// Set the timeout this early only in the hub's own transactions, because a
			// handler may pause for a long time between a checkpoint and its commit
			if (Projection.TRANSACTION_NAME.equals(TransactionSynchronizationManager.getCurrentTransactionName())) {
				this.probe.limitIdleTime();
			}
			this.probe.beforeWrite();
		}
		catch (SQLException ex) {
			throw rolledBack(ex);
		}
	}

	/**
	 * Try a write that needs no {@link #beforeWrite()}.
	 * @see TransactionProbe#writeWithCheck
	 */
	boolean writeWithCheck(Function<String, @Nullable String> update) {
		return this.probe.writeWithCheck(update);
	}

	private static UnexpectedRollbackException rolledBack(Exception cause) {
		return new UnexpectedRollbackException("The database has rolled the transaction back", cause);
	}

	/**
	 * Return whether an implicit commit has made writes of the store visible to others.
	 */
	boolean hasCommittedWrites() {
		try {
			return this.probe.hasCommittedWrites();
		}
		catch (SQLException ex) {
			throw new UncategorizedSQLException("Check for an implicit commit", null, ex);
		}
	}

	/**
	 * Run first, so that the outcome is determined before other synchronizations ask for
	 * it.
	 */
	@Override
	public int getOrder() {
		return Ordered.HIGHEST_PRECEDENCE;
	}

	@Override
	public void savepoint(Object savepoint) {
		this.probe.savepoint(savepoint);
	}

	@Override
	public void savepointRollback(Object savepoint) {
		if (!ConnectionSynchronizations.isOuterSavepoint()) {
			this.probe.savepointRollback(savepoint);
			// The rollback may have released the locks
			this.savedRows.clear();
		}
	}

	@Override
	public void afterCommit() {
		this.committed = true;
		// Unbind this watch now, because the writes of other afterCommit callbacks belong
		// to a new database transaction and need their own watch
		TransactionSynchronizationManager.unbindResourceIfPossible(this.key);
		this.commit.verify();
	}

	@Override
	public void afterCompletion(int status) {
		TransactionSynchronizationManager.unbindResourceIfPossible(this.key);
		try {
			TransactionOutcome last = determineOutcome(TransactionOutcome.of(status));
			boolean partial = last == TransactionOutcome.ROLLED_BACK && this.probe.afterRollback();
			this.outcome = partial ? TransactionOutcome.UNKNOWN : last;
		}
		catch (SQLException ex) {
			logger.debug("Could not determine the outcome of a transaction", ex);
		}
		if (this.outcome == TransactionOutcome.UNKNOWN) {
			this.commit.outcomeUnknown();
		}
	}

	private TransactionOutcome determineOutcome(TransactionOutcome reported) throws SQLException {
		if (this.silentRollback.cause() != null) {
			return TransactionOutcome.ROLLED_BACK;
		}
		if (reported == TransactionOutcome.COMMITTED) {
			TransactionOutcome local = (this.committed || this.silentRollback.isChecked()) ? reported
					: commitLateWrites();
			return (local == TransactionOutcome.COMMITTED && !this.commit.isConfirmed()) ? TransactionOutcome.UNKNOWN
					: local;
		}
		return (this.silentRollback.discardIfUnchecked() || isRolledBack(reported)) ? TransactionOutcome.ROLLED_BACK
				: TransactionOutcome.UNKNOWN;
	}

	/**
	 * Commit the writes that an {@code afterCommit} callback has made. Spring's
	 * transaction still appears to be active in such a callback, but has already been
	 * committed.
	 */
	private TransactionOutcome commitLateWrites() throws SQLException {
		if (!this.connection.getAutoCommit()) {
			if (this.silentRollback.check() != null) {
				return TransactionOutcome.ROLLED_BACK;
			}
			this.connection.commit();
		}
		return TransactionOutcome.COMMITTED;
	}

	private boolean isRolledBack(TransactionOutcome reported) throws SQLException {
		if (this.connection.isClosed()) {
			// The connection cannot be probed any more, for example because Hibernate has
			// released it. Trust a reported rollback only if no commit was requested and
			// the physical connection is still open
			return reported == TransactionOutcome.ROLLED_BACK && !this.silentRollback.isCommitRequested()
					&& !this.driverConnection.isClosed();
		}
		endTransaction();
		try {
			return this.probe.confirmsRollback(reported);
		}
		finally {
			endTransaction();
		}
	}

	private void endTransaction() throws SQLException {
		if (!this.connection.getAutoCommit()) {
			this.connection.rollback();
		}
	}

	/**
	 * The resource key under which a watch is bound to the thread. It contains the
	 * connection holder, so that a suspended transaction and the current one have
	 * separate watches.
	 */
	private record Key(ConnectionHolder holder) {
	}

}
