/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The changes with which the hub deals with a request that is due.
 *
 * @param status the new status, or {@code null} to delete the request. With
 * {@code ENDED}, the body is deleted
 * @param deadline the deadline that remains, which is also the next due time, or
 * {@code null}
 * @param removed the message to delete, if any
 * @param added the messages to add
 * @since 0.1.0
 */
public record RequestResolution(StoredRequest.@Nullable Status status, @Nullable Instant deadline,
		@Nullable HandledMessage removed, List<NewMessage> added) {

}
