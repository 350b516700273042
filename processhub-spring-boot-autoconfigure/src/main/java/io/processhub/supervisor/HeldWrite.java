/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * The write of a durable message or a cancellation from an atomic process without state
 * in the store. The write begins when the handler has succeeded.
 *
 * @param processId the id of the sender
 * @param written completes with whether the message was stored
 * @param blockedOn the {@linkplain StoredSender#blockedOn() probe} for a handler that
 * waits for the write
 * @param delayedByKey for each key that the held writes of the handler affect, whether
 * they leave a delayed message; shared and updated by those writes
 */
public record HeldWrite(String processId, CompletionStage<Boolean> written, Supplier<@Nullable Object> blockedOn,
		Map<String, Boolean> delayedByKey) {

}
