/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.processhub.propagation.Propagation;
import io.processhub.state.Snapshot;
import io.processhub.supervisor.handler.MessageHandler;
import io.processhub.supervisor.handler.RequestOutcome;
import io.processhub.supervisor.persistence.ProjectedState;
import io.processhub.supervisor.persistence.Savepoint;
import io.processhub.supervisor.persistence.TransactionResult;

/**
 * Prepares the changes that are committed together with the state after a handler: the
 * acknowledgement of a durable message, the reply to a request, the idempotency key of a
 * call, the journal, and the projection. Also tracks the changes of an atomic handler.
 * Used by the thread that has the turn.
 */
final class HandlerCommit {

	private final Instance instance;

	private final Envelope envelope;

	private final boolean lost;

	private final @Nullable ProjectedState projected;

	private final @Nullable AtomicHandler atomic;

	private final @Nullable IdempotentCall call;

	private final @Nullable HandlerJournal journal;

	private HandlerCommit(Instance instance, Envelope envelope, boolean lost, @Nullable ProjectedState projected,
			@Nullable AtomicHandler atomic, @Nullable IdempotentCall call, @Nullable HandlerJournal journal) {
		this.instance = instance;
		this.envelope = envelope;
		this.lost = lost;
		this.projected = projected;
		this.atomic = atomic;
		this.call = call;
		this.journal = journal;
	}

	/**
	 * Prepare for a handler that is about to run.
	 * @param call the call, if it has an idempotency key
	 * @return the commit, or {@code null} if only the state is committed
	 */
	static @Nullable HandlerCommit begin(Instance instance, Envelope envelope, MessageHandler handler, Object message,
			@Nullable IdempotentCall call, @Nullable HandlerJournal journal) {
		Cell cell = instance.cell();
		CommitFaults faults = cell.context.listener.faults();
		boolean lost = faults.isActive() && injectFault(faults, cell, envelope, handler, message);
		if (envelope instanceof DurableDelivery delivery) {
			delivery.begin(cell, handler.method());
		}
		ProjectedState projected = handler.isReadOnly() ? null : cell.persistence().projected();
		if (projected != null) {
			projected.beforeHandler(instance);
		}
		boolean isAtomic = cell.type().states().atomic();
		if (!isAtomic && call == null) {
			return (lost || projected != null || journal != null || envelope instanceof DurableDelivery)
					? new HandlerCommit(instance, envelope, lost, projected, null, null, journal) : null;
		}
		Savepoint savepoint = Savepoint.of(cell.persistence(),
				handler.isReadOnly() ? null : AtomicHandler.captureState(instance));
		if (call != null) {
			call.begin(savepoint);
		}
		return new HandlerCommit(instance, envelope, lost, projected,
				isAtomic ? new AtomicHandler(instance, savepoint, handler.isReadOnly()) : null, call, journal);
	}

	/**
	 * Return the commit of the handler that an instance is running. Thread-safe.
	 */
	static Optional<HandlerCommit> of(Instance instance) {
		return Optional.ofNullable(instance.cell().turn())
			.map(Turn::commit)
			.filter((commit) -> commit.instance == instance);
	}

	private static boolean injectFault(CommitFaults faults, Cell cell, Envelope envelope, MessageHandler handler,
			Object message) {
		if (envelope instanceof DurableDelivery delivery) {
			boolean lost = message != RequestOutcome.IGNORED && faults.losesCommit(cell.id, message, delivery.id());
			if (lost) {
				delivery.doNotCountAttempt();
			}
			return lost;
		}
		return envelope.isCall() && !handler.isReadOnly() && cell.persistence().storeCommits() != null
				&& faults.losesCommit(cell.id, message, 0);
	}

	/**
	 * Return whether a test discards this commit.
	 */
	boolean isLost() {
		return this.lost;
	}

	@Nullable AtomicHandler atomic() {
		return this.atomic;
	}

	@Nullable HandlerJournal journal() {
		return this.journal;
	}

	boolean hasIdempotencyKey() {
		return this.call != null;
	}

	/**
	 * Note that the handler sends a one-way message.
	 * @return whether the message is held until the handler has ended
	 */
	boolean onSend(Runnable sendAction, int size) {
		if (this.call != null) {
			this.call.setHasSent(true);
		}
		return this.atomic != null && this.atomic.hold(sendAction, size);
	}

	void discardSent() {
		if (this.call != null) {
			this.call.setHasSent(false);
		}
		if (this.atomic != null) {
			this.atomic.discardHeld();
		}
	}

	void beforeCheckpoint() {
		if (this.call != null) {
			this.call.includeInCommit();
		}
	}

	void afterCheckpoint(Snapshot snapshot) {
		if (this.atomic != null) {
			this.atomic.afterCheckpoint(snapshot);
		}
	}

	/**
	 * Add the result of the handler method to the commit.
	 * @throws RuntimeException if the changes of the handler must not be committed
	 */
	void setResult(@Nullable Object value, @Nullable Throwable error) {
		if (this.lost) {
			throw this.instance.cell().context.persistence.unavailable(this.instance.id(), CommitFaults.REASON, error);
		}
		if (this.envelope instanceof DurableDelivery delivery) {
			delivery.setOutcome(value, error);
		}
		if (this.call != null) {
			this.call.setResult(value, error);
		}
		if (this.journal != null) {
			this.journal.setThrown(error);
		}
	}

	/**
	 * Complete the commit of a handler that has returned normally.
	 * @param transaction the result of the transaction around the handler
	 * @return the given outcome, or a failure if the commit is not possible
	 */
	Outcome afterHandler(Outcome outcome, TransactionResult transaction) {
		try {
			if (this.atomic != null) {
				this.atomic.checkState();
			}
			setResult(outcome.value(), null);
			if (this.projected != null && transaction == TransactionResult.NONE) {
				Propagation.Scope scope = this.instance.cell().context.propagation.open(this.envelope.context());
				try (scope) {
					this.projected.commitHandler(this.instance, outcome.value());
				}
			}
			return outcome;
		}
		catch (Throwable ex) {
			return Outcome.failed(this.envelope, ex);
		}
	}

	/**
	 * Undo the changes of a failed handler, if its process is atomic.
	 * @return whether the changes have been undone
	 */
	boolean rollBack() {
		return this.atomic != null && !this.lost && this.atomic.rollBack(this.envelope);
	}

	/**
	 * Called when the error policy has been applied.
	 */
	void end(Turn turn, @Nullable Throwable error, boolean rolledBack) {
		if (this.call != null) {
			this.call.end(error, rolledBack);
		}
		if (this.journal != null) {
			this.journal.end(error, rolledBack);
		}
		if (this.atomic != null) {
			this.atomic.end(turn);
		}
		if (this.projected != null) {
			this.projected.afterMessage(this.instance, error != null);
		}
	}

}
