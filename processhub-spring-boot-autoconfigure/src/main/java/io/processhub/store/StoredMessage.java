/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import org.jspecify.annotations.Nullable;

/**
 * A durable message that waits for its process.
 *
 * @param id the number that the store has given it
 * @param key its idempotency key, or {@code null} if it has none
 * @param attempts how many attempts to handle it have failed
 * @param body the message as JSON
 * @since 0.1.0
 */
public record StoredMessage(long id, @Nullable String key, int attempts, byte[] body) {
}
