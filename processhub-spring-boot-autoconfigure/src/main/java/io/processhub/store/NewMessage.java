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
 * @param processId the process that it is for
 * @param key its idempotency key, or {@code null} if it has none
 * @param name what lists call it, in at most 255 characters
 * @param body the message as JSON
 * @param sentAt when it was sent
 * @param dueAt when it is due, or {@code null} if it is at once, whatever any clock says
 * @since 0.1.0
 */
public record NewMessage(String processId, @Nullable String key, String name, byte[] body, Instant sentAt,
		@Nullable Instant dueAt) implements MessageChange {
}
