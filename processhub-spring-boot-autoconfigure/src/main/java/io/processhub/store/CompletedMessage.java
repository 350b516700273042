/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import org.jspecify.annotations.Nullable;

/**
 * A durable message that is to be replaced by its outcome.
 *
 * @param message the message to remove
 * @param outcome the message to add, or {@code null} if there is none
 * @param processId the id of the process that has received the message
 * @param epoch the epoch that the entry of that process must have, or 0 if the entry does
 * not matter
 * @since 0.1.0
 */
public record CompletedMessage(HandledMessage message, @Nullable NewMessage outcome, String processId, long epoch) {
}
