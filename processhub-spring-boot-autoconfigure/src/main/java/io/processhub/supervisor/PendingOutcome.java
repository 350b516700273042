/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.state.PendingMessage;
import io.processhub.state.ProcessResult;
import io.processhub.state.WaitingRequest;
import io.processhub.store.NewMessage;
import io.processhub.supervisor.persistence.StoreCommits;

/**
 * The outcome that a {@code STORE} process commits together with the removal of the
 * request that it is handling.
 * <p>
 * A checkpoint can commit the removal before the handler has returned. Until then, the
 * commit therefore contains the {@linkplain DurableMessage#fallbacks() fallbacks} of the
 * request.
 */
final class PendingOutcome {

	private final DurableMessage request;

	private final StoreCommits commits;

	private final List<PendingMessage> fallbacks;

	private final long snapshotsBefore;

	private @Nullable PendingMessage pending;

	private final ResultSlot slot;

	private @Nullable WaitingRequest waiting;

	PendingOutcome(Cell cell, DurableMessage request, StoreCommits commits) {
		this.slot = new ResultSlot(cell, commits);
		this.request = request;
		this.commits = commits;
		this.snapshotsBefore = commits.snapshots();
		this.fallbacks = request.fallbacks().stream().map((fallback) -> new PendingMessage(fallback, false)).toList();
		this.fallbacks.forEach(commits::include);
	}

	/**
	 * Set the result of the handler, unless its transaction has already committed one.
	 */
	void set(@Nullable Object value, @Nullable Throwable error) {
		if (this.pending != null && this.pending.committed().getNow(false)) {
			return;
		}
		if (this.commits.snapshots() != this.snapshotsBefore) {
			this.request.onCheckpoint();
		}
		if (error != null) {
			replaceWith(this.request.committedFailure(error));
		}
		else if (this.request.awaitsResult()) {
			awaitResult();
		}
		else {
			replaceWith(this.request.reply(value));
		}
	}

	private void awaitResult() {
		ProcessResult result = this.slot.result();
		if (result != null) {
			replaceWith(this.request.replyWith(result));
			return;
		}
		DurableMessage.Parked parked = this.request.park();
		replaceWith(parked.row());
		this.slot.add(parked.request());
		this.waiting = parked.request();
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
		this.fallbacks.forEach(this.commits::exclude);
		if (this.pending != null) {
			this.commits.exclude(this.pending);
			if (this.waiting != null && !this.pending.committed().getNow(false)) {
				this.slot.remove(this.waiting);
				this.waiting = null;
			}
		}
	}

}
