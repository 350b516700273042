/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import org.jspecify.annotations.Nullable;

import io.processhub.state.PendingMessage;
import io.processhub.state.ProcessResult;
import io.processhub.store.NewMessage;
import io.processhub.supervisor.persistence.StoreCommits;

/**
 * The outcome that a {@code STORE} process commits together with the removal of the
 * request that it is handling.
 * <p>
 * A checkpoint can commit the removal before the handler has returned. Until then, the
 * commit therefore marks the request as {@linkplain DurableMessage#checkpoint()
 * checkpointed}.
 */
final class PendingOutcome {

	private final DurableMessage request;

	private final StoreCommits commits;

	private final ResultSlot slot;

	private final PendingMessage checkpoint;

	private @Nullable PendingMessage pending;

	PendingOutcome(Cell cell, DurableMessage request, StoreCommits commits) {
		this.slot = new ResultSlot(cell, commits);
		this.request = request;
		this.commits = commits;
		this.checkpoint = commits.include(request.checkpoint());
	}

	/**
	 * Set the result of the handler, unless its transaction has already committed one.
	 */
	void set(@Nullable Object value, @Nullable Throwable error) {
		if (this.pending != null && this.pending.committed().getNow(false)) {
			return;
		}
		if (error != null) {
			replaceWith(this.request.committedFailure(error));
		}
		else if (!this.request.awaitsResult()) {
			replaceWith(this.request.reply(value));
		}
		else if (this.slot.result() instanceof ProcessResult result) {
			replaceWith(this.request.replyWith(result));
		}
		else {
			discard();
			this.pending = this.slot.await(this.request.awaitResult());
		}
	}

	private void replaceWith(NewMessage outcome) {
		discard();
		this.pending = this.commits.include(outcome);
		this.pending.committed().thenAccept((committed) -> {
			if (committed) {
				this.request.onCommitted(outcome);
			}
		});
	}

	void discard() {
		this.commits.exclude(this.checkpoint);
		if (this.pending != null) {
			this.commits.exclude(this.pending);
		}
	}

}
