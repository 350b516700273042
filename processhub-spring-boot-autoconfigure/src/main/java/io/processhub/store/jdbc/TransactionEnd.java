/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;

import org.springframework.core.Ordered;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Reports whether writes in the current Spring transaction end up committed. Each
 * instance stands for the writes at the point where it was registered, so a rollback to
 * an earlier savepoint counts as a rollback even if the transaction commits.
 *
 * @since 0.1.0
 */
public final class TransactionEnd implements TransactionSynchronization {

	private final CompletableFuture<Boolean> committed = new CompletableFuture<>();

	/**
	 * The savepoints that were set after this synchronization was registered. A rollback
	 * to one of them does not undo the writes that it reports on.
	 */
	private final Set<Object> later = Collections.newSetFromMap(new IdentityHashMap<>());

	private final IntFunction<TransactionOutcome> outcome;

	private final CompletableFuture<Boolean> undone = new CompletableFuture<>();

	private final BooleanSupplier foreignSavepoint;

	private TransactionEnd(IntFunction<TransactionOutcome> outcome, BooleanSupplier foreignSavepoint) {
		this.outcome = outcome;
		this.foreignSavepoint = foreignSavepoint;
	}

	/**
	 * Return whether the calling thread has an actual transaction with active
	 * synchronization.
	 */
	public static boolean isOpen() {
		return TransactionSynchronizationManager.isSynchronizationActive()
				&& TransactionSynchronizationManager.isActualTransactionActive();
	}

	/**
	 * Return the outcome of the current transaction, as its transaction manager reports
	 * it.
	 * @return a stage that completes with {@code true} if the transaction has committed
	 * and was not rolled back to a savepoint from before this call, and completes
	 * exceptionally if the outcome is unknown
	 */
	public static CompletionStage<Boolean> next() {
		return next(TransactionOutcome::of, () -> false, TransactionSynchronizationManager::registerSynchronization);
	}

	/**
	 * Return the outcome of a transaction.
	 * @param outcome returns the outcome for the status that the manager reports
	 * @param foreignSavepoint returns whether the savepoint that is being rolled back to
	 * belongs to another transaction
	 * @param registrar registers a synchronization with the transaction
	 */
	static CompletionStage<Boolean> next(IntFunction<TransactionOutcome> outcome, BooleanSupplier foreignSavepoint,
			Consumer<TransactionSynchronization> registrar) {
		TransactionEnd end = new TransactionEnd(outcome, foreignSavepoint);
		registrar.accept(end);
		return end.committed;
	}

	/**
	 * Run an action if the current transaction is rolled back to an existing savepoint.
	 * @param action the action
	 */
	public static void onSavepointRollback(Runnable action) {
		TransactionEnd end = new TransactionEnd(TransactionOutcome::of, () -> false);
		TransactionSynchronizationManager.registerSynchronization(end);
		end.undone.thenRun(action);
	}

	/**
	 * Run before the listeners of the application, so that a rollback of process state
	 * does not undo their changes. The watch that determines the outcome has the same
	 * order, and still runs earlier because it was registered earlier.
	 */
	@Override
	public int getOrder() {
		return Ordered.HIGHEST_PRECEDENCE;
	}

	@Override
	public void savepoint(Object savepoint) {
		this.later.add(savepoint);
	}

	@Override
	public void savepointRollback(Object savepoint) {
		if (!this.later.contains(savepoint) && !this.foreignSavepoint.getAsBoolean()) {
			this.undone.complete(true);
		}
	}

	@Override
	public void afterCompletion(int status) {
		TransactionOutcome outcome = this.undone.isDone() ? TransactionOutcome.ROLLED_BACK : this.outcome.apply(status);
		if (outcome == TransactionOutcome.UNKNOWN) {
			this.committed.completeExceptionally(new IllegalStateException(
					"The outcome of the transaction is unknown: the database may have committed it"));
		}
		else {
			this.committed.complete(outcome == TransactionOutcome.COMMITTED);
		}
	}

}
