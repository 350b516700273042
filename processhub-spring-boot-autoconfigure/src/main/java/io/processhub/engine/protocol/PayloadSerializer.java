/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.protocol;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageSerializationException;
import io.processhub.cluster.PayloadCodec;
import io.processhub.logging.ErrorText;
import io.processhub.supervisor.MethodCall;
import io.processhub.supervisor.handler.MethodInvocation;

/**
 * Serializes the messages, replies and arguments of processes. Failures are reported with
 * exceptions that name the process and the cause.
 *
 * @param hub the hub id
 * @param codec performs the serialization
 */
public record PayloadSerializer(String hub, PayloadCodec codec) {

	/**
	 * The largest size of a payload in bytes.
	 */
	public static final int MAX_SIZE = PayloadCodec.MAX_SIZE;

	public byte[] encode(String processId, String what, @Nullable Object value) {
		byte[] bytes;
		try {
			bytes = this.codec
				.encode((value instanceof MethodInvocation call) ? MethodCall.of(call, this.codec) : value);
		}
		catch (RuntimeException | Error ex) {
			throw new MessageSerializationException(this.hub, processId,
					"The %s for process '%s' in hub '%s', of type %s, cannot be serialized: %s".formatted(what,
							processId, this.hub, typeOf(value), ErrorText.message(ex)),
					ex);
		}
		if (bytes.length > MAX_SIZE) {
			throw new MessageSerializationException(this.hub, processId,
					"The %s for process '%s' in hub '%s', of type %s, takes %d bytes, more than the limit of %d"
						.formatted(what, processId, this.hub, typeOf(value), bytes.length, MAX_SIZE));
		}
		return bytes;
	}

	public @Nullable Object decode(String processId, String what, byte[] bytes) {
		try {
			return this.codec.decode(bytes);
		}
		catch (RuntimeException | Error ex) {
			throw new MessageSerializationException(this.hub, processId,
					"The %s for process '%s' in hub '%s' cannot be deserialized here: %s".formatted(what, processId,
							this.hub, ErrorText.message(ex)),
					ex);
		}
	}

	private static String typeOf(@Nullable Object value) {
		if (value instanceof MethodInvocation call) {
			return call.toString();
		}
		return (value != null) ? value.getClass().getName() : "null";
	}

}
