/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.processhub.store.MessageChange;
import io.processhub.store.MessageTransaction;
import io.processhub.supervisor.state.UnsavedMessage;

/**
 * The instance of a stored process whose handler sends durable messages. They are
 * committed together with its state. For the thread of that handler.
 *
 * @since 0.1.0
 */
public final class StoredSender implements MessageTransaction.Participant {

	private final Instance instance;

	private final Saving saving;

	private StoredSender(Instance instance, Saving saving) {
		this.instance = instance;
		this.saving = saving;
	}

	static @Nullable StoredSender of(Cell cell) {
		synchronized (cell) {
			Instance instance = cell.instance();
			Saving saving = cell.saving();
			return (instance != null && saving != null && cell.type().form() != null && !instance.isRunnable())
					? new StoredSender(instance, saving) : null;
		}
	}

	public String id() {
		return this.instance.cell().id;
	}

	/**
	 * Return whether a transaction on this thread is that of the handler, not of its
	 * caller.
	 * @return whether it is
	 */
	public boolean ownsTransactions() {
		return !this.instance.cell().isOnCallersThread();
	}

	/**
	 * Let a change be committed with the next state.
	 * @param change the change
	 * @return completes with whether it is known to be committed
	 */
	public CompletionStage<Boolean> include(MessageChange change) {
		return this.saving.include(change).committed();
	}

	/**
	 * Let the state be part of a transaction in which a message is about to be sent.
	 * @param transaction the transaction
	 */
	public void join(MessageTransaction transaction) {
		transaction.enlist(this);
		if (this.saving.unsavedMessages().stream().anyMatch(UnsavedMessage::isSent)) {
			// What was sent before gets the lower numbers
			beforeCommit();
		}
	}

	@Override
	public void beforeCommit() {
		Throwable crash = this.instance.crash();
		if (crash != null) {
			throw new IllegalStateException(
					"The process goes back to its last saved state, so it cannot send durable messages", crash);
		}
		RequestedSave.save(this.instance);
	}

	@Override
	public void notCommitted() {
		this.instance
			.crash(new IllegalStateException("The transaction that it sent a durable message in did not commit"));
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof StoredSender that && this.instance == that.instance;
	}

	@Override
	public int hashCode() {
		return System.identityHashCode(this.instance);
	}

}
