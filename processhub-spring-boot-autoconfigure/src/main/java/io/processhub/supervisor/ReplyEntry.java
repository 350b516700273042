/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.Optional;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.processhub.store.NewMessage;

/**
 * The entry in the store that keeps the reply for one idempotency key of one process. An
 * instance belongs to one call, whose fingerprint is part of each body that it encodes.
 */
public interface ReplyEntry {

	/**
	 * Return the key of the entry, which is unique within the hub.
	 */
	String storeKey();

	/**
	 * Read the committed body without blocking.
	 */
	CompletionStage<Optional<byte[]>> read();

	/**
	 * Create the body for a return value or an exception.
	 * @throws RuntimeException if the arguments or the value cannot be serialized
	 */
	byte[] encode(@Nullable Object value, @Nullable Throwable error);

	/**
	 * Create the body for a call whose handler has not returned yet.
	 * @throws RuntimeException if the arguments cannot be serialized
	 */
	byte[] encodeUnfinished();

	/**
	 * Return the reply in a body.
	 * @throws io.processhub.ProcessHubException if the body has a failure or belongs to a
	 * different call
	 */
	@Nullable Object decode(byte[] body);

	/**
	 * Create the change that stores a body.
	 * @param replacing whether the same call may already have stored another body
	 */
	NewMessage toChange(byte[] body, boolean replacing);

}
