/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * A durable message that has not been handled.
 *
 * @param id the number of the message
 * @param processId the process that it is for
 * @param name its class, or its interface and method, without the package
 * @param key its idempotency key, or {@code null} if it has none
 * @param status why it has not been handled
 * @param sentAt when it was sent
 * @param dueAt when it is due, or {@code null} unless it is delayed
 * @param attempts how many attempts have failed
 * @param error the exception of the last of them, or {@code null} if none has
 * @since 0.1.0
 */
public record MessageInfo(long id, String processId, String name, @Nullable String key, MessageStatus status,
		Instant sentAt, @Nullable Instant dueAt, int attempts, @Nullable String error) {
}
