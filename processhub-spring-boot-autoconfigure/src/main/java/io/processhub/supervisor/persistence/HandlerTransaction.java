/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.state.CallDeduplicationTable.RecordedReply;
import io.processhub.state.EncodedState;
import io.processhub.state.PendingMessage;
import io.processhub.state.Snapshot;

/**
 * A read-write transaction around the handler of a {@code STORE} process, which includes
 * the state. The snapshot is written just before the commit. A rollback reverts state and
 * reminders to their values at the start of the transaction, which keeps the changes of
 * earlier messages even if those have not been persisted yet.
 * <p>
 * Methods are called by the thread that has the turn, except for {@link #onPersisted}.
 */
final class HandlerTransaction {

	private final WriteThroughPersistence persistence;

	private final StoreCommits commits;

	private final CellHandle cell;

	private final InstanceHandle instance;

	/**
	 * The snapshot that a rollback returns to.
	 */
	private volatile Snapshot before;

	/**
	 * The transaction on the store, from its begin to its end.
	 */
	private @Nullable StateTransaction transaction;

	/**
	 * The failure to join the transaction, which must prevent the commit.
	 */
	private @Nullable RuntimeException failure;

	private @Nullable ExplicitCheckpoint checkpoint;

	/**
	 * Whether the reply to the call is known before the commit.
	 */
	private boolean returned;

	private @Nullable Object returnValue;

	/**
	 * The snapshot that a rollback and its listeners have left. A restored state may be
	 * serialized in another order than {@link #before}.
	 */
	private @Nullable Snapshot afterRollback;

	private volatile boolean ended;

	private volatile boolean committed;

	private volatile boolean rolledBack;

	/**
	 * Remember the state before a transaction that is about to begin.
	 */
	HandlerTransaction(WriteThroughPersistence persistence, StoreCommits commits, InstanceHandle instance) {
		this.persistence = persistence;
		this.commits = commits;
		this.cell = persistence.cell;
		this.instance = instance;
		EncodedState state = instance.captureState();
		synchronized (this.cell) {
			this.before = Snapshot.of(state, this.cell.reminders()).withMessages(commits.pending());
		}
	}

	/**
	 * Join the transaction that has begun, unless it is on another database. Does not
	 * throw, because a transaction manager does not clean up after a listener that fails
	 * at this point.
	 * @param atBegin whether the handler has not been invoked yet
	 */
	void join(boolean atBegin) {
		try {
			StateTransaction open = this.cell.stateWriter().transaction();
			if (open != null) {
				if (atBegin) {
					open.begin();
				}
				open.end().whenComplete((committed, unknown) -> end(Boolean.TRUE.equals(committed), unknown));
				this.transaction = open;
			}
		}
		catch (RuntimeException ex) {
			this.failure = ex;
		}
	}

	/**
	 * Note the value that the caller receives if the transaction commits. A snapshot that
	 * includes the reply need not be written again after the commit.
	 */
	void onReturn(@Nullable Object value) {
		this.returned = true;
		this.returnValue = value;
	}

	/**
	 * Write the current snapshot in the transaction.
	 * @throws RuntimeException if the transaction must not commit
	 */
	void write() {
		if (this.failure != null) {
			throw this.failure;
		}
		StateTransaction open = this.transaction;
		if (open == null || isStateObsolete()) {
			return;
		}
		Throwable crash = this.instance.crash();
		if (crash != null) {
			throw new IllegalStateException(
					"The process goes back to its last saved state, so its transaction cannot commit", crash);
		}
		ExplicitCheckpoint next = new ExplicitCheckpoint(this.persistence, this.instance);
		next.writeIn(open, this.returned ? encodeReply() : null);
		this.checkpoint = next;
	}

	private @Nullable RecordedReply encodeReply() {
		try {
			return RecordedReply.of(this.cell.persistenceContext().codec().encode(this.returnValue));
		}
		catch (RuntimeException | Error ex) {
			// The caller gets this failure when the reply is sent
			return null;
		}
	}

	/**
	 * Return whether the process has been stopped permanently, perhaps by this handler.
	 * The tables can then commit alone, unless durable messages depend on the state.
	 */
	private boolean isStateObsolete() {
		synchronized (this.cell) {
			return this.cell.isStopped() && this.commits.pending().isEmpty();
		}
	}

	private void end(boolean committed, @Nullable Throwable unknown) {
		this.transaction = null;
		this.ended = true;
		ExplicitCheckpoint written = this.checkpoint;
		if (committed) {
			if (written != null) {
				written.onCommit();
				this.committed = true;
			}
		}
		else if (unknown != null && written != null) {
			written.onUnknownOutcome(unknown);
		}
		else {
			// The snapshot is written before the commit, so without it there was no
			// commit
			onRollback();
		}
	}

	/**
	 * Note that the rollback is complete, including its synchronizations and
	 * transactional event listeners. The state is reverted here if the transaction could
	 * not be joined, because the store does not report the end of such a transaction.
	 * @param laterChangesMatter whether the result depends on changes after the rollback,
	 * as it does for redelivered messages and asynchronous handlers
	 */
	void afterRollback(boolean laterChangesMatter) {
		if (this.failure != null && !this.ended) {
			end(false, null);
		}
		if (this.rolledBack && laterChangesMatter) {
			this.afterRollback = captureActual();
		}
	}

	/**
	 * Return the result once the handler and its advice have ended. Changes that follow a
	 * rollback are undone as well if a redelivery would repeat them, or if they cannot be
	 * separated from those that were rolled back. A message is not redelivered if a
	 * fallback has handled it, that is, has made a change and returned normally. A
	 * listener of the rollback is not a fallback.
	 */
	TransactionResult finish(boolean redelivered, boolean failed, boolean asynchronous) {
		if (!this.rolledBack) {
			return this.committed ? TransactionResult.COMMITTED : TransactionResult.NONE;
		}
		if (asynchronous) {
			return abandonInstance(redelivered);
		}
		boolean retried = redelivered && (failed || !hasChangedSinceRollback());
		if (!retried && this.instance.keepChangesSinceReversal()) {
			return TransactionResult.ROLLED_BACK;
		}
		onRollback();
		return TransactionResult.DISCARDED;
	}

	/**
	 * Continue with a new instance after the rollback of an asynchronous handler. A
	 * failed commit hides the stage that the handler has returned, so its callbacks can
	 * change the fields at any time.
	 */
	private TransactionResult abandonInstance(boolean redelivered) {
		boolean discarded = redelivered || hasChangedSinceRollback();
		onRollback();
		this.instance.abandon(this.before.state());
		return discarded ? TransactionResult.DISCARDED : TransactionResult.ROLLED_BACK;
	}

	private boolean hasChangedSinceRollback() {
		Snapshot current = captureActual();
		return current != null && this.afterRollback != null && !current.equals(this.afterRollback);
	}

	private @Nullable Snapshot captureActual() {
		Snapshot state = this.instance.captureActualState();
		synchronized (this.cell) {
			return (state != null) ? state.withReminders(this.cell.reminders()).withMessages(this.commits.pending())
					: null;
		}
	}

	private void onRollback() {
		// A checkpoint outside of the transaction may still move the point to return to
		this.persistence.awaitWrites();
		Snapshot target = this.before;
		List<PendingMessage> undone = new ArrayList<>(this.commits.pending());
		undone.removeAll(target.messages());
		this.commits.settle(undone, false);
		synchronized (this.cell) {
			this.cell.restoreReminders(target.reminders());
			this.persistence.gate().requestFlush();
		}
		this.instance.revertTo(target.state());
		this.rolledBack = true;
	}

	/**
	 * Note that a snapshot was persisted on its own, or in an inner transaction. A
	 * rollback cannot go back further than that.
	 */
	void onPersisted(Snapshot snapshot) {
		this.before = snapshot;
	}

	boolean hasEnded() {
		return this.ended;
	}

	boolean isRolledBack() {
		return this.rolledBack;
	}

}
