/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.direct;

import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The first packet that each hub sends on a new connection. It contains incarnation ids,
 * which change whenever a hub restarts, so that both hubs can decide whether to resume
 * their previous sequence numbers.
 *
 * @param incarnation the incarnation id of the sending hub
 * @param peerIncarnation the incarnation id of the receiving hub in the last handshake,
 * or 0 if the sender starts a new sequence
 * @param received the sequence number up to which the sender has received all messages
 */
record Hello(long incarnation, long peerIncarnation, long received) {

	byte[] toBytes() {
		return new WireWriter(24).writeLong(this.incarnation)
			.writeLong(this.peerIncarnation)
			.writeLong(this.received)
			.toByteArray();
	}

	static Hello fromBytes(byte[] bytes) {
		WireReader reader = new WireReader(bytes);
		return new Hello(reader.readLong(), reader.readLong(), reader.readLong());
	}

}
