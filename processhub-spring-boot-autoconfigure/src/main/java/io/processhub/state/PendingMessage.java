/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.util.concurrent.CompletableFuture;

import io.processhub.store.MessageChange;
import io.processhub.store.NewMessage;
import io.processhub.store.StateCommit;

/**
 * A durable message that a stored process has sent or handled. It goes with each of its
 * states until one of them is saved.
 *
 * @since 0.1.0
 */
public final class PendingMessage {

	private final CompletableFuture<Boolean> committed = new CompletableFuture<>();

	private long revision;

	private final MessageChange change;

	public PendingMessage(MessageChange change) {
		this.change = change;
	}

	/**
	 * Return the change as it goes with a state.
	 * @param revision the revision of that state
	 * @return the change, with the revision of the first state that it went with
	 */
	public synchronized StateCommit.Change with(long revision) {
		if (this.revision == 0) {
			this.revision = revision;
		}
		return new StateCommit.Change(this.revision, this.change);
	}

	public boolean isSent() {
		return this.change instanceof NewMessage;
	}

	/**
	 * Return what becomes of the change.
	 * @return completes with {@code false} if the instance has ended before it knew of a
	 * commit
	 */
	public CompletableFuture<Boolean> committed() {
		return this.committed;
	}

}
