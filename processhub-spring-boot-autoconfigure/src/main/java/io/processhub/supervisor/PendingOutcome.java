/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import org.jspecify.annotations.Nullable;

import io.processhub.state.PendingMessage;
import io.processhub.store.NewMessage;
import io.processhub.supervisor.persistence.StoreCommits;

/**
 * The outcome that a {@code STORE} process commits together with the removal of the
 * request that it is handling.
 * <p>
 * A checkpoint can commit the removal before the handler has returned. The outcome is
 * therefore at first a delayed report that the reply is missing. The reply replaces that
 * report or, if the report has been committed, overtakes it.
 */
final class PendingOutcome {

	private final DurableMessage request;

	private final StoreCommits commits;

	private PendingMessage pending;

	private boolean provisional = true;

	PendingOutcome(DurableMessage request, StoreCommits commits) {
		this.request = request;
		this.commits = commits;
		this.pending = commits.include(new PendingMessage(request.missingReply(), false));
	}

	/**
	 * Set the result of the handler, unless its transaction has already committed one.
	 */
	void set(@Nullable Object value, @Nullable Throwable error) {
		if (this.provisional || !this.pending.committed().getNow(false)) {
			NewMessage outcome = (error != null) ? this.request.failure(error) : this.request.reply(value);
			discard();
			this.provisional = false;
			this.pending = this.commits.include(outcome);
			this.pending.committed().thenAccept((committed) -> {
				if (committed) {
					this.request.onCommitted(outcome);
				}
			});
		}
	}

	void discard() {
		this.commits.exclude(this.pending);
	}

}
