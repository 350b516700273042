/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.processhub.store.NewMessage;
import io.processhub.store.UncertainCommitException;
import io.processhub.supervisor.definition.TaskType;

/**
 * A message or a cancellation that the {@link MessageWriter} has not committed yet.
 */
public final class QueuedMessage {

	final CompletableFuture<Boolean> committed = new CompletableFuture<>();

	/**
	 * Completes when the message has been committed, has failed, or has been set aside
	 * because its key is locked.
	 */
	final CompletableFuture<Void> dequeued = new CompletableFuture<>();

	final NewMessage message;

	final Kind kind;

	/**
	 * The process whose handler has sent the message, or {@code null} if another thread
	 * has.
	 */
	final @Nullable String sender;

	/**
	 * The number of messages that were sent before this one.
	 */
	final long number;

	final long since;

	/**
	 * Completes when the earlier cancellations of the key that are committed outside the
	 * writer have ended, or is {@code null} if there were none.
	 */
	final @Nullable CompletableFuture<?> cancellations;

	/**
	 * Whether a write of this message has found its key locked.
	 */
	volatile boolean metLock;

	/**
	 * Whether the message was part of a commit whose outcome is unknown.
	 */
	volatile boolean uncertain;

	private volatile @Nullable UncertainCommitException lastCommit;

	QueuedMessage(NewMessage message, Kind kind, @Nullable String sender, long number, long since,
			@Nullable CompletableFuture<?> cancellations) {
		this.message = message;
		this.kind = kind;
		this.sender = sender;
		this.number = number;
		this.since = since;
		this.cancellations = cancellations;
	}

	boolean waitsForCancellation() {
		return this.cancellations != null && !this.cancellations.isDone();
	}

	/**
	 * Return whether another commit could store the message a second time.
	 */
	boolean isUnsafeToRetry() {
		return this.uncertain && (this.message.key() == null || this.kind == Kind.REPLACEMENT);
	}

	void onUncertainCommit(UncertainCommitException commit) {
		this.uncertain = true;
		this.lastCommit = commit;
	}

	/**
	 * Return whether an unconfirmed commit has stored the message. Blocks.
	 */
	boolean wasStored() {
		UncertainCommitException commit = this.lastCommit;
		return commit != null && commit.wasCommitted();
	}

	int size() {
		return this.message.body().length + MessageWriter.OVERHEAD;
	}

	String describe() {
		return (this.kind == Kind.CANCELLATION) ? "the cancellation of a message by process '%s'".formatted(this.sender)
				: "the durable message %s to %s".formatted(this.message.name(),
						TaskType.describe(this.message.processId()));
	}

	/**
	 * The change to the store. A cancellation uses only the key of its message.
	 */
	enum Kind {

		ADDITION, REPLACEMENT, CANCELLATION

	}

}
