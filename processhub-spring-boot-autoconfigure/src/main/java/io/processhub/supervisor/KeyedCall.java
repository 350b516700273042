/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.Objects;

import io.processhub.cluster.PayloadCodec;

/**
 * The message of a call together with its idempotency key.
 *
 * @param key the key
 * @param message the message or the method invocation
 */
public record KeyedCall(String key, Object message) {

	/**
	 * The wire form of a {@link KeyedCall}. The key is part of the payload, so that a
	 * node without support for keys fails the call instead of ignoring the key.
	 *
	 * @param key the key
	 * @param message the serialized message
	 */
	public record Serialized(String key, byte[] message) {

		KeyedCall decode(PayloadCodec codec) {
			return new KeyedCall(Objects.requireNonNull(this.key), Objects.requireNonNull(codec.decode(this.message)));
		}

	}

}
