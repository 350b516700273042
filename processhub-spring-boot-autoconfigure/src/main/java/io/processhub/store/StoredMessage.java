/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import org.jspecify.annotations.Nullable;

/**
 * A durable message that is waiting to be delivered to its process.
 *
 * @param id the id that the store has assigned to the message
 * @param key the idempotency key, or {@code null} if there is none
 * @param attempts the number of failed attempts to handle the message
 * @param body the message as JSON
 * @param stamp distinguishes the message from any other that has had or will have the
 * same id, or 0 if the store will never reuse that id. A database assigns ids again after
 * the promotion of an asynchronous standby or the restore of a backup
 * @since 0.1.0
 */
public record StoredMessage(long id, @Nullable String key, int attempts, byte[] body, long stamp) {

	/**
	 * Create a message without a {@link #stamp()}.
	 * @param id the id that the store has assigned to the message
	 * @param key the idempotency key, or {@code null} if there is none
	 * @param attempts the number of failed attempts to handle the message
	 * @param body the message as JSON
	 */
	public StoredMessage(long id, @Nullable String key, int attempts, byte[] body) {
		this(id, key, attempts, body, 0);
	}

}
