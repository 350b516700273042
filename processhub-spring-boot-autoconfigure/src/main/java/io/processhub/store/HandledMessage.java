/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * A durable message that has been handled. A stored message that has the same id, but
 * another stamp or key, is a different message and must be left unchanged.
 *
 * @param id the id that the store has assigned to the message
 * @param keepKeyUntil the time until which the idempotency key is retained, or
 * {@code null} to delete the message completely
 * @param stamp the {@linkplain StoredMessage#stamp() stamp} of the message, or 0 for any
 * @param key the idempotency key by which the message was found, or {@code null} for any
 * @param required whether a {@link StateCommit} must fail with a
 * {@link MissingMessageException} if this change has yet to be applied and the message is
 * not there. The sender of a message that the database has lost may send it again
 * @since 0.1.0
 */
public record HandledMessage(long id, @Nullable Instant keepKeyUntil, long stamp, @Nullable String key,
		boolean required) implements MessageChange {

	/**
	 * Create the removal of whichever message has an id.
	 * @param id the message id
	 * @param keepKeyUntil the time until which the idempotency key is retained, if any
	 */
	public HandledMessage(long id, @Nullable Instant keepKeyUntil) {
		this(id, keepKeyUntil, 0, null, false);
	}

	/**
	 * Create the removal of a message that has been read.
	 * @param message the message
	 * @param keepKeyUntil the time until which the idempotency key is retained, if any
	 * @return the removal
	 */
	public static HandledMessage of(StoredMessage message, @Nullable Instant keepKeyUntil) {
		return new HandledMessage(message.id(), keepKeyUntil, message.stamp(), null, false);
	}

	/**
	 * Create the deletion of a message that has been found by its idempotency key.
	 * @param id the message id
	 * @param key the key
	 * @return the deletion
	 */
	public static HandledMessage ofKey(long id, String key) {
		return new HandledMessage(id, null, 0, key, false);
	}

	/**
	 * Return a copy with another value of {@link #required()}.
	 * @param required whether the message is required
	 * @return the copy
	 */
	public HandledMessage withRequired(boolean required) {
		return new HandledMessage(this.id, this.keepKeyUntil, this.stamp, this.key, required);
	}

}
