/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.protocol.Frame;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.wire.WireReader;

/**
 * Tells what kind of message the nodes of a hub send each other.
 */
public final class MessageKinds {

	private static final int KIND = 1;

	private MessageKinds() {
	}

	/**
	 * Return the kind of a message.
	 * @param message the message
	 * @return the name of its kind
	 */
	public static String of(byte[] message) {
		return (message[0] == Frame.MARKER) ? MessageKind.of(message[KIND]).name() : "packets";
	}

	/**
	 * Return the payload of a message to a process.
	 * @param message a message between nodes
	 * @return the payload, or {@code null} if the message is of another kind
	 */
	public static byte @Nullable [] payloadOf(byte[] message) {
		if (!MessageKind.DELIVER.name().equals(of(message))) {
			return null;
		}
		WireReader body = Frame.read(message).body();
		// The process id, replica, hops, timeout and origin precede the payload
		body.readString();
		body.readInt();
		body.readByte();
		body.readLong();
		body.readString();
		return body.readBytes();
	}

}
