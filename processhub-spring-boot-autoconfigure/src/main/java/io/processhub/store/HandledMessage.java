/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * A durable message that has been handled.
 *
 * @param id the id that the store has assigned to the message
 * @param keepKeyUntil the time until which the idempotency key is retained, or
 * {@code null} to delete the message completely
 * @since 0.1.0
 */
public record HandledMessage(long id, @Nullable Instant keepKeyUntil) implements MessageChange {
}
