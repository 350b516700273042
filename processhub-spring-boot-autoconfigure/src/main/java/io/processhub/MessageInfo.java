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
 * @param id the id that the store assigned to the message
 * @param processId the id of the receiving process
 * @param name the class of the message, or the interface and method that it invokes,
 * without the package
 * @param key the idempotency key, or {@code null} if the message has none
 * @param status the reason why the message has not been handled
 * @param sentAt when the message was sent
 * @param dueAt when the message is due, or {@code null} if it is not delayed
 * @param attempts the number of failed attempts
 * @param error the exception of the last failed attempt, or {@code null} if no attempt
 * has failed
 * @param starts the number of recorded starts that have no result, because their runs are
 * in progress or were lost in a crash. The hub records starts only after a possible crash
 * @since 0.1.0
 */
public record MessageInfo(long id, String processId, String name, @Nullable String key, MessageStatus status,
		Instant sentAt, @Nullable Instant dueAt, int attempts, @Nullable String error, int starts) {
}
