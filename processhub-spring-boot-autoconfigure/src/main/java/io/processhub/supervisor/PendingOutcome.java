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

	private final PendingMessage missingReply;

	private PendingMessage pending;

	PendingOutcome(DurableMessage request, StoreCommits commits) {
		this.request = request;
		this.commits = commits;
		this.missingReply = commits.include(new PendingMessage(request.missingReply(), false));
		this.pending = this.missingReply;
	}

	/**
	 * Set the result of the handler, unless its transaction has already committed one.
	 */
	void set(@Nullable Object value, @Nullable Throwable error) {
		if (this.pending == this.missingReply || !this.pending.committed().getNow(false)) {
			NewMessage outcome = (error != null) ? this.request.committedFailure(error) : this.request.reply(value);
			discard();
			this.pending = this.commits.include(outcome);
			this.pending.committed().thenAccept((committed) -> {
				if (committed) {
					this.request.onCommitted(outcome);
				}
			});
		}
	}

	/**
	 * Called when the handler has failed although the removal of the request was
	 * committed.
	 */
	void onFailureAfterCommit() {
		this.missingReply.committed().thenAccept((committed) -> {
			if (committed) {
				this.request.closeWithoutReply();
			}
		});
	}

	void discard() {
		this.commits.exclude(this.pending);
	}

}
