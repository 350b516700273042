/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.state.CallDeduplicationTable.RecordedReply;
import io.processhub.state.EncodedState;
import io.processhub.state.Snapshot;

/**
 * Writes the state of a {@code CLUSTER} or {@code STORE} process while its handler is
 * still running, rather than after the message. The write joins the transaction that the
 * thread has open on the process store, if there is one.
 */
final class ExplicitCheckpoint {

	private static final String UNKNOWN_OUTCOME = "It is unknown whether the transaction with its state has committed";

	private final WriteThroughPersistence persistence;

	private final CellHandle cell;

	private final OutputGate gate;

	private final InstanceHandle instance;

	/**
	 * The sequence number of this snapshot among all snapshots of the process.
	 */
	private long sequence;

	/**
	 * The last output that was buffered when the snapshot was taken. The snapshot
	 * includes the changes of all messages up to the one with this output.
	 */
	private @Nullable MessageOutput lastOutput;

	/**
	 * The snapshot, once the writer or the transaction has accepted it.
	 */
	private @Nullable Snapshot written;

	private boolean updatesProjection;

	/**
	 * Whether the process has asked for this checkpoint.
	 */
	private boolean requested;

	ExplicitCheckpoint(WriteThroughPersistence persistence, InstanceHandle instance) {
		this.persistence = persistence;
		this.cell = persistence.cell;
		this.gate = persistence.gate();
		this.instance = instance;
	}

	void start(CheckpointFuture result) {
		Throwable crash = this.instance.crash();
		if (crash != null) {
			// The fields may hold the changes of a transaction that was rolled back
			throw new IllegalStateException(this.cell.persistenceContext()
				.describe(this.cell.id(), "it goes back to its last saved state, and cannot take a checkpoint. "
						+ "If a transaction with a checkpoint has rolled back, retry the call or message instead"),
					crash);
		}
		this.requested = true;
		StoreCommits commits = this.persistence.storeCommits();
		StateTransaction transaction = (commits != null) ? this.cell.stateWriter().transaction() : null;
		ProjectedState projected = this.persistence.projected();
		if (transaction == null && projected != null) {
			projected.checkpoint(this.instance, result);
			return;
		}
		if (transaction == null) {
			writeAlone(result);
			return;
		}
		commits().beforeCheckpointInTransaction();
		result.joinTransaction();
		// Register the callback before writing, because a rollback must revert the state
		// even if the write fails
		transaction.end().whenComplete((committed, failure) -> ended(Boolean.TRUE.equals(committed), failure, result));
		writeIn(transaction, null, false);
	}

	private void writeAlone(CheckpointFuture result) {
		Snapshot snapshot = capture(null, false);
		synchronized (this.cell) {
			this.gate.beginExplicitWrite(this.sequence);
		}
		this.written = snapshot;
		this.instance.afterCheckpoint(snapshot);
		this.persistence.write(snapshot).whenComplete((done, failure) -> {
			if (failure != null) {
				result.fail(failure);
			}
			else {
				onPersisted();
				result.succeed();
			}
			this.cell.update(this.gate::endExplicitWrite);
		});
	}

	/**
	 * Write a snapshot in a transaction.
	 * @param reply the reply to the current call, or {@code null} if it is not known yet
	 * @param committing whether the transaction is about to commit
	 */
	void writeIn(StateTransaction transaction, @Nullable RecordedReply reply, boolean committing) {
		Assert.state(this.persistence.awaitWrites(), () -> this.cell.persistenceContext()
			.describe(this.cell.id(), "the write of its previous state has not completed yet"));
		Snapshot snapshot = capture(reply, committing);
		if (committing && !this.updatesProjection) {
			transaction.beforeLastWrite();
		}
		transaction.write(this.cell.id(), this.persistence.assignment(), snapshot);
		this.written = snapshot;
		this.persistence.onOwnershipConfirmed();
		// Update the projection second, because all transactions lock the row of the
		// process first
		ProjectedState projected = this.persistence.projected();
		if (projected != null && this.updatesProjection) {
			projected.update(this.instance);
		}
	}

	private void ended(boolean committed, @Nullable Throwable unknown, CheckpointFuture result) {
		if (committed) {
			if (this.written != null) {
				onCommit();
				result.succeed();
			}
			return;
		}
		IllegalStateException cause = new IllegalStateException(
				(unknown != null) ? UNKNOWN_OUTCOME : "The transaction that its state was saved in did not commit",
				unknown);
		if (unknown != null) {
			onUnknownOutcome(unknown);
		}
		else if (!isSuperseded() && !commits().isRolledBack()) {
			this.instance.crash(cause);
		}
		result.fail(cause);
	}

	void onCommit() {
		onPersisted();
		this.instance.afterCheckpoint(Objects.requireNonNull(this.written));
		if (!this.cell.stateWriter().isTransactionSufficient()) {
			synchronized (this.cell) {
				this.gate.requestWrite();
			}
		}
	}

	/**
	 * Crash the instance because it is unknown whether the transaction has committed. The
	 * state in memory may therefore differ from the stored one. The state writer has
	 * already fenced the process.
	 */
	void onUnknownOutcome(Throwable cause) {
		commits().onUnknownOutcome();
		synchronized (this.cell) {
			this.gate.onUnknownOutcome();
		}
		this.instance.crash(new IllegalStateException(UNKNOWN_OUTCOME, cause));
	}

	private StoreCommits commits() {
		return Objects.requireNonNull(this.persistence.storeCommits());
	}

	/**
	 * Return whether a later snapshot has been taken since this one, in which case a
	 * rollback of this one need not crash the instance. This can happen with a nested
	 * transaction.
	 */
	private boolean isSuperseded() {
		synchronized (this.cell) {
			return this.sequence != 0 && !this.gate.isLatest(this.sequence);
		}
	}

	private Snapshot capture(@Nullable RecordedReply reply, boolean committing) {
		EncodedState state = DurablePersistence.captureVerified(this.instance);
		this.instance.beforeCheckpoint();
		if (this.requested || committing) {
			this.instance.includeJournalEntries(committing);
		}
		ProjectedState projected = this.persistence.projected();
		this.updatesProjection = projected != null && projected.needsUpdate(this.instance, state);
		synchronized (this.cell) {
			this.persistence.assertCurrent(this.instance);
			// Until the commit, only the snapshot has the flag
			boolean wasProjected = this.gate.calls().isProjected();
			this.gate.calls().setProjected(wasProjected || this.updatesProjection);
			Snapshot snapshot = this.persistence.snapshotWithCurrentCall(state, reply);
			this.gate.calls().setProjected(wasProjected);
			this.sequence = this.gate.nextSequence();
			this.lastOutput = this.gate.lastBuffered();
			return snapshot.withMessages(this.persistence.pendingMessages());
		}
	}

	private void onPersisted() {
		Snapshot snapshot = Objects.requireNonNull(this.written);
		this.persistence.onCheckpointCommitted(snapshot);
		synchronized (this.cell) {
			this.gate.persisted(this.sequence, snapshot.state(), snapshot.reminders());
			this.gate.markPersisted(this.lastOutput);
			if (this.updatesProjection) {
				this.gate.calls().setProjected(true);
			}
		}
	}

}
