/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.netty;

import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The first handshake message, which the client sends.
 *
 * @param version the version of the protocol
 * @param hub the hub id
 * @param client the member that connects
 * @param server the member that the client wants to reach
 * @param nonce random bytes that prevent a proof from being replayed
 */
record HandshakeRequest(int version, String hub, String client, String server, byte[] nonce) {

	static final int VERSION = 1;

	static final int NONCE_SIZE = 16;

	byte[] toBytes() {
		return new WireWriter(128).writeByte(this.version)
			.writeString(this.hub)
			.writeString(this.client)
			.writeString(this.server)
			.writeBytes(this.nonce)
			.toByteArrayWithChecksum();
	}

	static HandshakeRequest fromBytes(byte[] bytes) {
		WireReader reader = WireReader.withChecksum(bytes);
		return new HandshakeRequest(reader.readByte(), reader.readString(), reader.readString(), reader.readString(),
				reader.readBytes());
	}

}
