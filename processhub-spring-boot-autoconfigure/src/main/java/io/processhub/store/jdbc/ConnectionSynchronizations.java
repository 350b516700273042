/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Registers synchronizations with the transaction that a connection belongs to. An inner
 * transaction on another resource suspends the synchronizations of the outer transaction,
 * but leaves its connection bound. Statements on that connection still belong to the
 * outer transaction, whereas Spring would report the outcome of the inner one.
 * <p>
 * Spring also reports every savepoint to the innermost transaction. This class redirects
 * the savepoint of a {@code NESTED} transaction that is on a suspended connection, and an
 * inner transaction's report of a rollback to a savepoint from before the suspension.
 */
final class ConnectionSynchronizations implements TransactionSynchronization {

	private final Key key;

	private final List<TransactionSynchronization> pending = new ArrayList<>(0);

	/**
	 * The savepoints that were set while the transaction was the innermost one.
	 */
	private final Set<Object> savepoints = Collections.newSetFromMap(new IdentityHashMap<>(0));

	/**
	 * The synchronizations that were suspended with the transaction.
	 */
	private List<TransactionSynchronization> suspended = List.of();

	/**
	 * Whether the holder was marked as synchronized when the transaction began. A JDBC
	 * transaction within a JPA transaction on the same data source takes the connection
	 * over, and sets that mark until it ends.
	 */
	private final boolean marked;

	/**
	 * Whether Spring is rolling back to a savepoint on the connection, while the
	 * transaction is suspended.
	 */
	private boolean rollingBack;

	private ConnectionSynchronizations(ConnectionHolder holder) {
		this.key = new Key(holder);
		this.marked = holder.isSynchronizedWithTransaction();
	}

	/**
	 * Track the suspensions of a transaction that has just begun, if the transaction has
	 * a JDBC connection of its own.
	 */
	static void track(DefaultTransactionStatus status) {
		if (status.hasTransaction() && status.getTransaction() instanceof JdbcTransactionObjectSupport transaction
				&& transaction.hasConnectionHolder()
				&& !TransactionSynchronizationManager.hasResource(new Key(transaction.getConnectionHolder()))) {
			TransactionSynchronizationManager
				.registerSynchronization(new ConnectionSynchronizations(transaction.getConnectionHolder()));
		}
	}

	static boolean isSuspended(ConnectionHolder holder) {
		return findSuspended(holder) != null;
	}

	private static @Nullable ConnectionSynchronizations findSuspended(ConnectionHolder holder) {
		Object resource = TransactionSynchronizationManager.getResource(new Key(holder));
		return (resource instanceof ConnectionSynchronizations suspended
				&& suspended.marked == holder.isSynchronizedWithTransaction()) ? suspended : null;
	}

	/**
	 * Register a synchronization now, or when the transaction of the connection resumes.
	 */
	static void register(ConnectionHolder holder, TransactionSynchronization synchronization) {
		ConnectionSynchronizations suspended = findSuspended(holder);
		if (suspended != null) {
			suspended.pending.add(synchronization);
			suspended.forwardRollbacks();
		}
		else {
			TransactionSynchronizationManager.registerSynchronization(synchronization);
		}
	}

	static void afterBegin(DefaultTransactionStatus status) {
		ifNestedInSuspended(status,
				(suspended) -> suspended.pending.forEach((synchronization) -> synchronization.savepoint(status)));
		for (Object resource : TransactionSynchronizationManager.getResourceMap().values()) {
			if (resource instanceof ConnectionSynchronizations suspended) {
				suspended.forwardRollbacks();
			}
		}
	}

	static void beforeRollback(DefaultTransactionStatus status) {
		ifNestedInSuspended(status, (suspended) -> {
			suspended.pending.forEach((synchronization) -> synchronization.savepointRollback(status));
			suspended.rollingBack = true;
		});
	}

	static void afterRollback(DefaultTransactionStatus status) {
		ifNestedInSuspended(status, (suspended) -> suspended.rollingBack = false);
	}

	private static void ifNestedInSuspended(DefaultTransactionStatus status,
			Consumer<ConnectionSynchronizations> action) {
		if (status.isNested() && status.getTransaction() instanceof JdbcTransactionObjectSupport transaction
				&& transaction.hasConnectionHolder()) {
			ConnectionSynchronizations suspended = findSuspended(transaction.getConnectionHolder());
			if (suspended != null) {
				action.accept(suspended);
			}
		}
	}

	/**
	 * Return whether the rollback to a savepoint that Spring is reporting to the current
	 * transaction is on the connection of a suspended one.
	 */
	static boolean isOuterSavepoint() {
		return TransactionSynchronizationManager.getResourceMap()
			.values()
			.stream()
			.anyMatch((resource) -> resource instanceof ConnectionSynchronizations suspended && suspended.rollingBack);
	}

	/**
	 * Have the current transaction report each rollback to a savepoint of this one.
	 * Spring ignores the registration if the current transaction has an equal forwarder.
	 */
	private void forwardRollbacks() {
		if (!this.savepoints.isEmpty() && TransactionSynchronizationManager.isSynchronizationActive()) {
			TransactionSynchronizationManager.registerSynchronization(new RollbackForwarder(this));
		}
	}

	@Override
	public void savepoint(Object savepoint) {
		this.savepoints.add(savepoint);
	}

	@Override
	public void suspend() {
		this.rollingBack = false;
		if (!this.savepoints.isEmpty()) {
			this.suspended = TransactionSynchronizationManager.getSynchronizations();
		}
		TransactionSynchronizationManager.bindResource(this.key, this);
	}

	@Override
	public void resume() {
		TransactionSynchronizationManager.unbindResourceIfPossible(this.key);
		this.pending.forEach(TransactionSynchronizationManager::registerSynchronization);
		this.pending.clear();
	}

	@Override
	public void afterCompletion(int status) {
		// Spring does not resume after another synchronization has failed to suspend
		TransactionSynchronizationManager.unbindResourceIfPossible(this.key);
	}

	private record Key(ConnectionHolder holder) {
	}

	private record RollbackForwarder(ConnectionSynchronizations target) implements TransactionSynchronization {

		@Override
		public void savepointRollback(Object savepoint) {
			if (this.target.savepoints.contains(savepoint)) {
				this.target.suspended.forEach((synchronization) -> synchronization.savepointRollback(savepoint));
				this.target.pending.forEach((synchronization) -> synchronization.savepointRollback(savepoint));
			}
		}

	}

}
