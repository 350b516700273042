/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import org.jspecify.annotations.Nullable;

import io.processhub.propagation.Propagation;
import io.processhub.supervisor.handler.MessageHandler;
import io.processhub.supervisor.handler.RequestOutcome;
import io.processhub.supervisor.persistence.ProjectedState;
import io.processhub.supervisor.persistence.TransactionResult;

/**
 * Prepares the changes that are committed together with the state after a handler: the
 * acknowledgement of a durable message, the reply to a request, and the projection. Used
 * by the thread that has the turn.
 */
final class HandlerCommit {

	private final Instance instance;

	private final Envelope envelope;

	private final boolean lost;

	private final @Nullable ProjectedState projected;

	private HandlerCommit(Instance instance, Envelope envelope, boolean lost, @Nullable ProjectedState projected) {
		this.instance = instance;
		this.envelope = envelope;
		this.lost = lost;
		this.projected = projected;
	}

	/**
	 * Prepare for a handler that is about to run.
	 * @return the commit, or {@code null} if only the state is committed
	 */
	static @Nullable HandlerCommit begin(Instance instance, Envelope envelope, MessageHandler handler, Object message) {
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
		return (lost || projected != null || envelope instanceof DurableDelivery)
				? new HandlerCommit(instance, envelope, lost, projected) : null;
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
	}

	/**
	 * Complete the commit of a handler that has returned normally.
	 * @param transaction the result of the transaction around the handler
	 * @return the given outcome, or a failure if the commit is not possible
	 */
	Outcome afterHandler(Outcome outcome, TransactionResult transaction) {
		try {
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
	 * Called when the error policy has been applied.
	 */
	void end(boolean failed) {
		if (this.projected != null) {
			this.projected.afterMessage(this.instance, failed);
		}
	}

}
