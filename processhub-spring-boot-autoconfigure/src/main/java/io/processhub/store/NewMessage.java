/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * A durable message that is to be stored.
 *
 * @param processId the id of the target process
 * @param key the idempotency key, or {@code null} if there is none
 * @param name the display name in message lists, with at most 255 characters
 * @param body the message as JSON
 * @param sentAt when the message was sent
 * @param dueAt when the message is due, or {@code null} if it is due immediately,
 * regardless of any clock
 * @param requestId the id of the {@link StoredRequest} that this message is, or is an
 * outcome of
 * @since 0.1.0
 */
public record NewMessage(String processId, @Nullable String key, String name, byte[] body, Instant sentAt,
		@Nullable Instant dueAt, @Nullable String requestId) implements MessageChange {

	/**
	 * The name of a {@linkplain #isCallReply() reply to a call}, and the prefix of its
	 * key.
	 */
	public static final String CALL_REPLY_NAME = "processhub.call-reply";

	private static final String JOURNAL_ENTRY_NAME = "processhub.journal-entry";

	/**
	 * Create a message that belongs to no request.
	 * @param processId the id of the target process
	 * @param key the idempotency key, or {@code null} if there is none
	 * @param name the display name
	 * @param body the message as JSON
	 * @param sentAt when the message was sent
	 * @param dueAt when the message is due, or {@code null} if it is due immediately
	 */
	public NewMessage(String processId, @Nullable String key, String name, byte[] body, Instant sentAt,
			@Nullable Instant dueAt) {
		this(processId, key, name, body, sentAt, dueAt, null);
	}

	/**
	 * Create an entry for the journal of a process. Only a store that has a
	 * {@link JournalStore} receives such a change.
	 * @param processId the process id
	 * @param body the serialized entry
	 * @param time the time of the entry, which becomes {@link #sentAt()}
	 * @param expiresAt the end of the retention, which becomes {@link #dueAt()}
	 * @return the entry
	 */
	public static NewMessage journalEntry(String processId, byte[] body, Instant time, Instant expiresAt) {
		return new NewMessage(processId, null, JOURNAL_ENTRY_NAME, body, time, expiresAt);
	}

	/**
	 * Return whether this is an {@linkplain #journalEntry entry for a journal}, which is
	 * never delivered.
	 * @return whether the change belongs in the journal
	 */
	public boolean isJournalEntry() {
		return JOURNAL_ENTRY_NAME.equals(this.name);
	}

	/**
	 * Return whether this is the reply to a call with an idempotency key. Such a message
	 * is never delivered, and expires at its due time.
	 * @return whether the message is stored as handled
	 */
	public boolean isCallReply() {
		return CALL_REPLY_NAME.equals(this.name);
	}

}
