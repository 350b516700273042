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

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Tells what becomes of what is written in a transaction of Spring's from now on.
 *
 * @since 0.1.0
 */
public final class TransactionEnd implements TransactionSynchronization {

	private final CompletableFuture<Boolean> committed = new CompletableFuture<>();

	/**
	 * The savepoints that were set after this. A rollback to one of them leaves what was
	 * written before it.
	 */
	private final Set<Object> later = Collections.newSetFromMap(new IdentityHashMap<>());

	private boolean undone;

	private TransactionEnd() {
	}

	/**
	 * Return whether the calling thread has a transaction open.
	 * @return whether it has
	 */
	public static boolean isOpen() {
		return TransactionSynchronizationManager.isSynchronizationActive()
				&& TransactionSynchronizationManager.isActualTransactionActive();
	}

	/**
	 * Return how the transaction of the calling thread ends.
	 * @return completes with whether it has committed, and was not rolled back to a
	 * savepoint from before this call; fails if that is not known
	 */
	public static CompletionStage<Boolean> next() {
		TransactionEnd end = new TransactionEnd();
		TransactionSynchronizationManager.registerSynchronization(end);
		return end.committed;
	}

	/**
	 * Run an action if the whole transaction of the calling thread does not commit.
	 * @param action the action
	 */
	public static void unlessCommitted(Runnable action) {
		unlessCommitted(() -> false, action);
	}

	static void unlessCommitted(BooleanSupplier rolledBack, Runnable action) {
		TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

			@Override
			public void afterCompletion(int status) {
				if (status != STATUS_COMMITTED || rolledBack.getAsBoolean()) {
					action.run();
				}
			}

		});
	}

	@Override
	public void savepoint(Object savepoint) {
		this.later.add(savepoint);
	}

	@Override
	public void savepointRollback(Object savepoint) {
		this.undone |= !this.later.contains(savepoint);
	}

	@Override
	public void afterCompletion(int status) {
		if (status == STATUS_UNKNOWN && !this.undone) {
			this.committed.completeExceptionally(new IllegalStateException("It is not known whether it has committed"));
		}
		else {
			this.committed.complete(status == STATUS_COMMITTED && !this.undone);
		}
	}

}
