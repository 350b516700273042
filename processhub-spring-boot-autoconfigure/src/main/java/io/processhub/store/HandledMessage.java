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
 * @param id the number of the message
 * @param keepKeyUntil until when its key is kept, or {@code null} if nothing of it is
 * @since 0.1.0
 */
public record HandledMessage(long id, @Nullable Instant keepKeyUntil) implements MessageChange {
}
