/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.state.PendingMessage;
import io.processhub.store.NewMessage;

/**
 * Finds the reply for the idempotency key of the call at the head of a mailbox. While the
 * store is being read, the process handles no message, so no other call can use the key
 * in between. The process holds neither a thread nor its turn, and can be saved, moved or
 * stopped. Guarded by the monitor of the cell.
 */
public final class ReplyLookup {

	private final CellHandle cell;

	private final StoreCommits commits;

	private @Nullable Read read;

	ReplyLookup(CellHandle cell, StoreCommits commits) {
		this.cell = cell;
		this.commits = commits;
	}

	/**
	 * Find a reply among the uncommitted ones, or else in the store.
	 * @param reader begins to read the reply from the store
	 * @return the completed lookup, or {@code null} if the call has to return to the
	 * mailbox until the read has ended
	 */
	public @Nullable CompletableFuture<Optional<byte[]>> find(long callId, String key,
			Supplier<CompletionStage<Optional<byte[]>>> reader) {
		Read next = new Read(callId, key, new CompletableFuture<>());
		synchronized (this.cell) {
			Read previous = this.read;
			this.read = null;
			if (previous != null && previous.callId() == callId && previous.key().equals(key)
					&& previous.result().isDone()) {
				return previous.result();
			}
			Optional<byte[]> uncommitted = findUncommitted(key);
			if (uncommitted.isPresent()) {
				return CompletableFuture.completedFuture(uncommitted);
			}
			this.read = next;
		}
		reader.get().whenComplete((body, failure) -> this.cell.update(() -> {
			if (failure != null) {
				next.result().completeExceptionally(failure);
			}
			else {
				next.result().complete(body);
			}
		}));
		return null;
	}

	private Optional<byte[]> findUncommitted(String key) {
		byte[] latest = null;
		for (PendingMessage pending : this.commits.pending()) {
			if (pending.change() instanceof NewMessage reply && key.equals(reply.key())) {
				latest = reply.body();
			}
		}
		return Optional.ofNullable(latest);
	}

	boolean isInFlight() {
		return this.read != null && !this.read.result().isDone();
	}

	/**
	 * Discard the last read, because the process may have run on another node since then.
	 */
	void reset() {
		this.read = null;
	}

	private record Read(long callId, String key, CompletableFuture<Optional<byte[]>> result) {

	}

}
