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
 * @since 0.1.0
 */
public record StoredMessage(long id, @Nullable String key, int attempts, byte[] body) {
}
