/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.processhub.store.MessageChange;
import io.processhub.store.NewMessage;
import io.processhub.store.StateCommit;

/**
 * A durable message that a process with state in the database has sent or handled, but
 * whose sending or handling has not been committed yet. The message is included in each
 * snapshot of the process until one of these snapshots has been saved.
 */
public final class PendingMessage {

	private final CompletableFuture<Boolean> committed = new CompletableFuture<>();

	private long revision;

	private final MessageChange change;

	private final boolean ordered;

	private volatile boolean cancelled;

	private boolean applied;

	private boolean optional;

	private boolean replacement;

	private @Nullable String cancelledKey;

	public PendingMessage(MessageChange change) {
		this(change, change instanceof NewMessage);
	}

	/**
	 * Create a new {@code PendingMessage}.
	 * @param ordered whether the change must be written before the messages that are sent
	 * later
	 */
	public PendingMessage(MessageChange change, boolean ordered) {
		this.ordered = ordered;
		this.change = change;
	}

	/**
	 * Return the insertion or removal of this message, to be committed with a snapshot.
	 * The result carries the revision of the first snapshot that included the message,
	 * which lets the store skip a change that it has already applied.
	 * @param revision the revision of the snapshot that is being saved
	 */
	public synchronized StateCommit.Change toChange(long revision) {
		if (this.revision == 0) {
			this.revision = revision;
		}
		return new StateCommit.Change(this.revision, this.change);
	}

	/**
	 * Create a change that is discarded if there is nothing else to write.
	 */
	public static PendingMessage optional(MessageChange change) {
		PendingMessage message = new PendingMessage(change, false);
		message.optional = true;
		return message;
	}

	public boolean isOptional() {
		return this.optional;
	}

	/**
	 * Create a message that takes the place of the message with the same key.
	 */
	public static PendingMessage replacement(NewMessage change) {
		PendingMessage message = new PendingMessage(change);
		message.replacement = true;
		return message;
	}

	public boolean isReplacement() {
		return this.replacement;
	}

	/**
	 * Create the removal of the message that holds a key.
	 */
	public static PendingMessage cancellation(MessageChange removal, String key) {
		PendingMessage message = new PendingMessage(removal, true);
		message.cancelledKey = key;
		return message;
	}

	public boolean cancels(String key) {
		return !this.cancelled && key.equals(this.cancelledKey);
	}

	public boolean isJournalEntry() {
		return this.change instanceof NewMessage message && message.isJournalEntry();
	}

	public boolean isOrdered() {
		return this.ordered;
	}

	public MessageChange change() {
		return this.change;
	}

	/**
	 * Set whether the change has been cancelled, in which case further snapshots omit it.
	 */
	public void setCancelled(boolean cancelled) {
		this.cancelled = cancelled;
	}

	public boolean isCancelled() {
		return this.cancelled;
	}

	/**
	 * Return a future that completes with {@code true} once the change is committed, or
	 * with {@code false} if it was rolled back or the instance ended before it learned of
	 * a commit.
	 */
	public CompletableFuture<Boolean> committed() {
		return this.committed;
	}

	/**
	 * Record that a snapshot with this change has been committed.
	 * @return whether that snapshot is the first one
	 */
	public synchronized boolean markCommitted() {
		boolean first = !this.applied;
		this.applied = true;
		return first;
	}

}
