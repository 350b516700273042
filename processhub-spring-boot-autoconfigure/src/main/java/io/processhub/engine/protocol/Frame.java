/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.protocol;

import java.time.Duration;

import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * A message between the nodes of a hub, consisting of the common header and a body.
 *
 * @param kind the kind of the message
 * @param correlation the id that matches a reply to its request, or 0 if no reply is
 * expected
 * @param body the rest of the message
 */
public record Frame(MessageKind kind, long correlation, WireReader body) {

	/**
	 * The first byte of every message, in every version of the protocol.
	 */
	public static final int MARKER = 1;

	private static final long MAX_TIMEOUT_MILLIS = Duration.ofHours(1).toMillis();

	public static WireWriter begin(MessageKind kind, long correlation, int expectedSize) {
		return new WireWriter(12 + expectedSize).writeByte(MARKER).writeByte(kind.ordinal()).writeLong(correlation);
	}

	/**
	 * Read how long the sender will still wait for a reply, clamped to between one
	 * millisecond and one hour.
	 */
	public static Duration readTimeout(WireReader reader) {
		return Duration.ofMillis(Math.max(1, Math.min(reader.readLong(), MAX_TIMEOUT_MILLIS)));
	}

	/**
	 * Return whether a result of {@link #readTimeout} is the sender's actual timeout,
	 * rather than the upper limit to which it was clamped.
	 */
	public static boolean isExact(Duration timeout) {
		return timeout.toMillis() < MAX_TIMEOUT_MILLIS;
	}

	public static Frame read(byte[] message) {
		WireReader reader = new WireReader(message);
		int marker = reader.readByte();
		if (marker != MARKER) {
			throw new WireException("Message begins with " + marker + " instead of " + MARKER);
		}
		return new Frame(MessageKind.of(reader.readByte()), reader.readLong(), reader);
	}

}
