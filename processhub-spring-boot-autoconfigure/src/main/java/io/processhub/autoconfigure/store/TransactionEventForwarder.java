/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.core.NestedExceptionUtils;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

import io.processhub.supervisor.TaskConnections;
import io.processhub.supervisor.TransactionListener;
import io.processhub.supervisor.TransactionOrigin;

/**
 * Notifies the hubs when a read-write transaction begins, commits or rolls back, so that
 * the state of a stored process can be saved in that transaction. Each transaction
 * manager has its own forwarder.
 */
final class TransactionEventForwarder implements TransactionExecutionListener {

	/**
	 * The root causes with which HikariCP, Tomcat JDBC and DBCP report that all
	 * connections are in use. An unreachable database has another root cause.
	 */
	private static final Set<String> POOL_TIMEOUTS = Set.of("java.sql.SQLTransientConnectionException",
			"org.apache.tomcat.jdbc.pool.PoolExhaustedException", "java.util.NoSuchElementException");

	private final Supplier<List<TransactionListener>> hubs;

	private final TransactionalMethodInterceptor methods;

	private final IntSupplier poolSize;

	private final Supplier<TaskConnections> taskConnections;

	/**
	 * Create a forwarder whose tasks do not share their connections with another manager.
	 * @param poolSize supplies the size of the manager's connection pool, or 0 if it is
	 * unknown
	 */
	TransactionEventForwarder(Supplier<List<TransactionListener>> hubs, TransactionalMethodInterceptor methods,
			IntSupplier poolSize) {
		this(hubs, methods, poolSize, () -> new TaskConnections(poolSize));
	}

	/**
	 * Create a forwarder.
	 * @param taskConnections supplies the share of the pool for tasks. It is called on
	 * first use, because the manager may not have its data source yet
	 */
	TransactionEventForwarder(Supplier<List<TransactionListener>> hubs, TransactionalMethodInterceptor methods,
			IntSupplier poolSize, Supplier<TaskConnections> taskConnections) {
		this.hubs = hubs;
		this.methods = methods;
		this.poolSize = poolSize;
		this.taskConnections = SingletonSupplier.of(taskConnections)::obtain;
	}

	@Override
	public void beforeBegin(TransactionExecution transaction) {
		TransactionalInvocation invocation = this.methods.current();
		if (invocation != null && invocation.adopt(transaction)) {
			int size = this.poolSize.getAsInt();
			if (size > 0) {
				this.hubs.get().forEach((hub) -> invocation.reserveConnection(hub, size));
			}
			this.hubs.get().forEach((hub) -> hub.beforeConnect(invocation, this.taskConnections.get()));
		}
		publish(transaction, TransactionListener::beforeBegin);
	}

	@Override
	public void afterBegin(TransactionExecution transaction, @Nullable Throwable beginFailure) {
		TransactionalInvocation invocation = this.methods.current();
		if (invocation != null && invocation.owns(transaction)) {
			boolean exhausted = beginFailure != null && this.poolSize.getAsInt() > 0 && POOL_TIMEOUTS
				.contains(NestedExceptionUtils.getMostSpecificCause(beginFailure).getClass().getName());
			this.hubs.get().forEach((hub) -> hub.afterConnect(invocation, exhausted));
		}
		if (beginFailure == null) {
			publish(transaction, TransactionListener::afterBegin);
		}
	}

	/**
	 * Notify the hubs that the transaction is about to commit. The {@code beforeCommit}
	 * callback of any {@code TransactionSynchronization} may still change the process
	 * state or send messages, so the hubs must be notified after all of them. That is why
	 * this class is a {@code TransactionExecutionListener} and not another
	 * synchronization.
	 */
	@Override
	public void beforeCommit(TransactionExecution transaction) {
		try {
			List<TransactionSynchronization> triggered = synchronizations();
			publish(transaction, TransactionListener::beforeCommit);
			triggerLateSynchronizations(triggered);
		}
		catch (TransactionException ex) {
			// Wrap the exception, because the transaction manager would treat a
			// TransactionException as a failed commit and would not roll back
			throw new IllegalStateException("The state cannot be written in the transaction: " + ex.getMessage(), ex);
		}
		catch (Throwable ex) {
			// The hubs run application code here. After an undeclared checked exception,
			// the transaction manager would neither commit nor roll back
			ReflectionUtils.rethrowRuntimeException(ex);
		}
	}

	/**
	 * Trigger the synchronizations that a projection has registered, such as that of a
	 * {@code BEFORE_COMMIT} event listener. Spring has already passed this phase.
	 */
	private static void triggerLateSynchronizations(List<TransactionSynchronization> triggered) {
		List<TransactionSynchronization> all = synchronizations();
		if (all.size() > triggered.size()) {
			Set<TransactionSynchronization> late = new LinkedHashSet<>(all);
			triggered.forEach(late::remove);
			late.forEach((synchronization) -> synchronization.beforeCommit(false));
			late.forEach(TransactionSynchronization::beforeCompletion);
		}
	}

	private static List<TransactionSynchronization> synchronizations() {
		return TransactionSynchronizationManager.isSynchronizationActive()
				? TransactionSynchronizationManager.getSynchronizations() : List.of();
	}

	@Override
	public void afterRollback(TransactionExecution transaction, @Nullable Throwable rollbackFailure) {
		publish(transaction, TransactionListener::afterRollback);
	}

	private void publish(TransactionExecution transaction, BiConsumer<TransactionListener, TransactionOrigin> event) {
		if (!transaction.isReadOnly() && !transaction.isNested()) {
			TransactionalInvocation invocation = this.methods.current();
			TransactionOrigin origin = (invocation != null && invocation.owns(transaction)) ? invocation
					: TransactionOrigin.named(transaction.getTransactionName());
			this.hubs.get().forEach((hub) -> event.accept(hub, origin));
		}
	}

}
