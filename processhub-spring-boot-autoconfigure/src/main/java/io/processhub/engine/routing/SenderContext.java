/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.protocol.PayloadSerializer;

/**
 * The thread-bound values of a sender that are propagated with a message. The values are
 * serialized when the message leaves the node, and deserialized on the node that handles
 * it.
 */
final class SenderContext {

	static final SenderContext NONE = new SenderContext(Map.of(), new byte[0]);

	private static final String WHAT = "propagated context of a message";

	private final @Nullable Map<String, Object> values;

	private volatile byte @Nullable [] bytes;

	private SenderContext(@Nullable Map<String, Object> values, byte @Nullable [] bytes) {
		this.values = values;
		this.bytes = bytes;
	}

	static SenderContext of(Map<String, Object> values) {
		return values.isEmpty() ? NONE : new SenderContext(values, null);
	}

	static SenderContext read(byte[] bytes) {
		return (bytes.length == 0) ? NONE : new SenderContext(null, bytes);
	}

	/**
	 * Return the serialized values, empty if there are none.
	 */
	byte[] toBytes(PayloadSerializer payloads, String processId) {
		byte[] known = this.bytes;
		if (known == null) {
			known = payloads.encode(processId, WHAT, new HashMap<>(values(payloads, processId)));
			this.bytes = known;
		}
		return known;
	}

	@SuppressWarnings("unchecked")
	Map<String, Object> values(PayloadSerializer payloads, String processId) {
		byte[] sent = this.bytes;
		if (this.values != null || sent == null) {
			return (this.values != null) ? this.values : Map.of();
		}
		Object read = payloads.decode(processId, WHAT, sent);
		return (read instanceof Map<?, ?> map) ? (Map<String, Object>) map : Map.of();
	}

}
