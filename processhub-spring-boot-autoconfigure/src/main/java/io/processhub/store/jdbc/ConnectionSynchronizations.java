/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.util.ArrayList;
import java.util.List;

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
 */
final class ConnectionSynchronizations implements TransactionSynchronization {

	private final Key key;

	private final List<TransactionSynchronization> pending = new ArrayList<>(0);

	/**
	 * The suspended transaction whose connection this transaction has taken over. A JDBC
	 * transaction does so within a JPA transaction on the same data source.
	 */
	private final @Nullable Object outer;

	private ConnectionSynchronizations(ConnectionHolder holder) {
		this.key = new Key(holder);
		this.outer = TransactionSynchronizationManager.unbindResourceIfPossible(this.key);
	}

	/**
	 * Track the suspensions of a transaction that has just begun, if the transaction has
	 * a JDBC connection.
	 */
	static void track(DefaultTransactionStatus status) {
		if (status.hasTransaction() && status.getTransaction() instanceof JdbcTransactionObjectSupport transaction
				&& transaction.hasConnectionHolder()) {
			TransactionSynchronizationManager
				.registerSynchronization(new ConnectionSynchronizations(transaction.getConnectionHolder()));
		}
	}

	static boolean isSuspended(ConnectionHolder holder) {
		return TransactionSynchronizationManager.hasResource(new Key(holder));
	}

	/**
	 * Register a synchronization now, or when the transaction of the connection resumes.
	 */
	static void register(ConnectionHolder holder, TransactionSynchronization synchronization) {
		Object resource = TransactionSynchronizationManager.getResource(new Key(holder));
		if (resource instanceof ConnectionSynchronizations suspended) {
			suspended.pending.add(synchronization);
			TransactionSynchronizationManager.registerSynchronization(new SavepointForwarder(synchronization));
		}
		else {
			TransactionSynchronizationManager.registerSynchronization(synchronization);
		}
	}

	@Override
	public void suspend() {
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
		if (this.outer != null) {
			TransactionSynchronizationManager.bindResource(this.key, this.outer);
		}
	}

	private record Key(ConnectionHolder holder) {
	}

	/**
	 * Passes savepoints on to a pending synchronization. Spring reports a savepoint to
	 * the inner transaction even if the savepoint is on the connection of the outer one.
	 */
	private record SavepointForwarder(TransactionSynchronization target) implements TransactionSynchronization {

		@Override
		public void savepoint(Object savepoint) {
			this.target.savepoint(savepoint);
		}

		@Override
		public void savepointRollback(Object savepoint) {
			this.target.savepointRollback(savepoint);
		}

	}

}
