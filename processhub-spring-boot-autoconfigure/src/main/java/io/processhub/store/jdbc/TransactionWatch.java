/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import javax.sql.DataSource;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.core.Ordered;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.Assert;

/**
 * Determines the outcome of an application's transaction in the database, which can
 * differ from the one that its transaction manager reports. The database may have
 * {@link SilentRollback rolled back silently}. Conversely, a manager reports a rollback
 * after most failures of a commit, even if only the reply to {@code COMMIT} was lost. A
 * rollback therefore counts only if the database confirms it.
 */
final class TransactionWatch implements TransactionSynchronization {

	private static final Log logger = LogFactory.getLog(TransactionWatch.class);

	private final Key key;

	private final Connection connection;

	/**
	 * The connection of the driver, which stays open when a pool gets its proxy back.
	 */
	private final Connection driverConnection;

	private final TransactionProbe probe;

	private final SilentRollback silentRollback;

	private final Set<Object> savepointsAfterFirstWrite = Collections.newSetFromMap(new IdentityHashMap<>());

	private boolean written;

	private boolean committed;

	private TransactionOutcome outcome = TransactionOutcome.UNKNOWN;

	private TransactionWatch(Key key) {
		this.key = key;
		this.connection = key.holder().getConnection();
		this.driverConnection = unwrap(this.connection);
		this.probe = TransactionProbe.start(key.holder());
		this.silentRollback = new SilentRollback(key.holder(), this.probe);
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
	static TransactionWatch of(DataSource bound) {
		Object holder = TransactionSynchronizationManager.getResource(bound);
		Assert.state(holder instanceof ConnectionHolder, "The transaction has no JDBC connection");
		Key key = new Key((ConnectionHolder) holder);
		return (TransactionSynchronizationManager.getResource(key) instanceof TransactionWatch watch) ? watch
				: start(key);
	}

	private static TransactionWatch start(Key key) {
		TransactionWatch watch = new TransactionWatch(key);
		TransactionSynchronizationManager.registerSynchronization(watch);
		TransactionSynchronizationManager.registerSynchronization(watch.silentRollback);
		TransactionSynchronizationManager.bindResource(key, watch);
		return watch;
	}

	/**
	 * Return the outcome of the writes that follow.
	 * @return completes as {@link TransactionEnd#next()} does
	 */
	CompletionStage<Boolean> end() {
		return TransactionEnd.next((status) -> this.outcome);
	}

	/**
	 * Run an action unless the whole transaction is known to have committed.
	 */
	void unlessCommitted(Runnable action) {
		TransactionEnd.unlessCommitted((status) -> this.outcome, action);
	}

	/**
	 * Write rows of the store.
	 * @see TransactionProbe#write(Runnable, Supplier)
	 */
	void write(Runnable write, Supplier<@Nullable BooleanSupplier> writeAndTrack) {
		Exception cause = this.silentRollback.cause();
		if (cause != null) {
			throw new UnexpectedRollbackException("The database has rolled the transaction back", cause);
		}
		this.probe.write(write, writeAndTrack);
		this.written = true;
	}

	/**
	 * The outcome is determined before other synchronizations ask for it.
	 */
	@Override
	public int getOrder() {
		return Ordered.HIGHEST_PRECEDENCE;
	}

	@Override
	public void savepoint(Object savepoint) {
		if (this.written) {
			this.savepointsAfterFirstWrite.add(savepoint);
		}
	}

	@Override
	public void savepointRollback(Object savepoint) {
		if (!this.savepointsAfterFirstWrite.contains(savepoint)) {
			this.written = false;
			this.savepointsAfterFirstWrite.clear();
			this.probe.writesUndone();
		}
	}

	@Override
	public void afterCommit() {
		this.committed = true;
		// Writes of other afterCommit callbacks belong to a new database transaction
		TransactionSynchronizationManager.unbindResourceIfPossible(this.key);
	}

	@Override
	public void afterCompletion(int status) {
		TransactionSynchronizationManager.unbindResourceIfPossible(this.key);
		try {
			this.outcome = determineOutcome(TransactionOutcome.of(status));
		}
		catch (SQLException ex) {
			logger.debug("Could not determine the outcome of a transaction", ex);
		}
	}

	private TransactionOutcome determineOutcome(TransactionOutcome reported) throws SQLException {
		if (this.silentRollback.cause() != null) {
			return TransactionOutcome.ROLLED_BACK;
		}
		if (reported == TransactionOutcome.COMMITTED) {
			return (this.committed || this.silentRollback.isChecked()) ? reported : commitLateWrites();
		}
		return isRolledBack(reported) ? TransactionOutcome.ROLLED_BACK : TransactionOutcome.UNKNOWN;
	}

	/**
	 * Commit the writes of an {@code afterCommit} callback, in which the transaction
	 * still appears to be active.
	 */
	private TransactionOutcome commitLateWrites() throws SQLException {
		if (!this.connection.getAutoCommit()) {
			this.silentRollback.check();
			if (this.silentRollback.cause() != null) {
				return TransactionOutcome.ROLLED_BACK;
			}
			this.connection.commit();
		}
		return TransactionOutcome.COMMITTED;
	}

	private boolean isRolledBack(TransactionOutcome reported) throws SQLException {
		if (this.connection.isClosed()) {
			// Hibernate can be configured to release the connection with the transaction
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
	 * Distinguishes a transaction from one that it has suspended.
	 */
	private record Key(ConnectionHolder holder) {
	}

}
