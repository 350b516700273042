/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.logging.EscapingLog;
import io.processhub.state.EncodedState;
import io.processhub.state.Projection;
import io.processhub.state.Snapshot;
import io.processhub.store.EntryLockedException;

/**
 * Ensures that a changed state is written only in a transaction that also updates its
 * {@link Projection}. If the handler has no transaction of its own, one begins after the
 * handler has returned, and its rollback restores the state from before the handler. Used
 * by the thread that holds the cell's {@code Turn}.
 */
public final class ProjectedState {

	private static final Log logger = EscapingLog.of(ProjectedState.class);

	private static final long LOCK_RETRY_STEP_MILLIS = 100;

	/**
	 * The attempt from which the delay stays the same, and at which a lock is logged.
	 */
	private static final int LONG_LOCK_ATTEMPT = 10;

	/**
	 * The instance to which {@link #projected} belongs.
	 */
	private @Nullable InstanceHandle owner;

	/**
	 * The state of the last committed update, or else the state before the first handler
	 * of the instance.
	 */
	private @Nullable EncodedState projected;

	/**
	 * Whether an update has not been committed, so that the open transaction may have
	 * rows of another state.
	 */
	private boolean uncommitted;

	/**
	 * The transaction that follows the current handler if the handler changes the state.
	 */
	private volatile @Nullable HandlerTransaction following;

	private final WriteThroughPersistence persistence;

	private final StoreCommits commits;

	private final Projection projection;

	ProjectedState(WriteThroughPersistence persistence, StoreCommits commits, Projection projection) {
		this.persistence = persistence;
		this.commits = commits;
		this.projection = projection;
	}

	public void beforeHandler(InstanceHandle instance) {
		HandlerTransaction transaction = new HandlerTransaction(this.persistence, this.commits, instance);
		this.following = transaction;
		if (this.owner != instance) {
			this.owner = instance;
			this.uncommitted = false;
			this.projected = transaction.stateBefore();
		}
	}

	/**
	 * Commit the changes of a handler that has returned without a transaction of its own.
	 * @throws RuntimeException if the transaction fails
	 */
	public void commitHandler(InstanceHandle instance, @Nullable Object reply) {
		HandlerTransaction transaction = Objects.requireNonNull(this.following);
		if (instance.crash() == null && isOutdated(instance, instance.captureState())) {
			this.commits.beginAfterHandler(transaction);
			transaction.onReturn(reply);
			try {
				commitWhenUnlocked(transaction);
			}
			finally {
				transaction.rollBackUnlessEnded();
			}
		}
	}

	/**
	 * Repeat the transaction for as long as its write meets a lock. Waiting in the
	 * database would hold one of the connections that other processes need.
	 */
	private void commitWhenUnlocked(HandlerTransaction transaction) {
		for (int attempt = 1;; attempt++) {
			try {
				this.projection.inTransaction(transaction::joinAndWrite);
				return;
			}
			catch (EntryLockedException ex) {
				if (transaction.hasEnded() || Thread.currentThread().isInterrupted()) {
					throw ex;
				}
				if (attempt == LONG_LOCK_ATTEMPT) {
					logger.warn(this.persistence.cell.persistenceContext()
						.describe(this.persistence.cell.id(),
								"its save waits for a row that another transaction has locked"));
				}
				LockSupport.parkNanos(
						TimeUnit.MILLISECONDS.toNanos(Math.min(attempt, LONG_LOCK_ATTEMPT) * LOCK_RETRY_STEP_MILLIS));
			}
		}
	}

	/**
	 * Commit the changes that a failed handler has left in the state.
	 */
	public void afterMessage(InstanceHandle instance, boolean failed) {
		this.following = null;
		try {
			if (failed && instance.crash() == null) {
				catchUp(instance, instance.captureState());
			}
		}
		catch (RuntimeException ex) {
			instance.crash(ex);
		}
	}

	/**
	 * Commit a state that has changed outside a successful handler.
	 */
	void catchUp(InstanceHandle instance, @Nullable EncodedState state) {
		if (isOutdated(instance, state)) {
			checkpoint(instance, new CheckpointFuture(Runnable::run));
		}
	}

	/**
	 * Take a checkpoint in a new transaction.
	 */
	void checkpoint(InstanceHandle instance, CheckpointFuture result) {
		this.commits.beforeTransaction();
		this.projection.inTransaction(() -> {
			Assert.state(this.persistence.cell.stateWriter().transaction() != null, Projection.NO_TRANSACTION);
			new ExplicitCheckpoint(this.persistence, instance).start(result);
		});
	}

	private boolean isOutdated(InstanceHandle instance, @Nullable EncodedState state) {
		return this.owner == instance && !Objects.equals(this.projected, state);
	}

	/**
	 * Return whether the transaction that writes a state must also update the projection.
	 */
	boolean needsUpdate(InstanceHandle instance, @Nullable EncodedState state) {
		return this.uncommitted || isOutdated(instance, state);
	}

	/**
	 * Update the projection in the transaction in which the state has just been written.
	 */
	void update(InstanceHandle instance) {
		this.uncommitted = true;
		this.projection.rows().update(this.persistence.cell.id(), instance.unwrappedTarget());
	}

	/**
	 * Called when a transaction in which the state was written has ended.
	 * @param committed the snapshot, or {@code null} after a rollback
	 */
	void onTransactionEnd(@Nullable Snapshot committed) {
		this.uncommitted = false;
		HandlerTransaction transaction = this.following;
		if (committed != null) {
			this.projected = committed.state();
			if (transaction != null) {
				transaction.onPersisted(committed);
			}
		}
	}

}
