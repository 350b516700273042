/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * The write of a durable message that an atomic process without state in the store has
 * sent. The write begins when the handler has succeeded.
 *
 * @param processId the id of the sender
 * @param written completes with whether the message was stored
 * @param blockedOn the {@linkplain StoredSender#blockedOn() probe} for a handler that
 * waits for the write
 */
public record HeldWrite(String processId, CompletionStage<Boolean> written, Supplier<@Nullable Object> blockedOn) {

}
