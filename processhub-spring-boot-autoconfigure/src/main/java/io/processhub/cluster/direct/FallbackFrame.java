/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.direct;

import java.util.ArrayList;
import java.util.List;

import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * A group of packets that is sent through the fallback transport (the cluster library). A
 * hub gets a new random incarnation id each time it starts. The frame carries the ids of
 * both hubs, so that a restarted hub does not accept packets that were sent to it before
 * the restart.
 *
 * @param from the incarnation id of the sending hub
 * @param to the incarnation id of the receiving hub
 * @param firstSequence the lowest sequence number that the sender may still send
 * @param packets the packets
 */
record FallbackFrame(long from, long to, long firstSequence, List<Packet> packets) {

	/**
	 * The first byte of a frame. No ordinary message of a hub starts with this byte.
	 */
	private static final int MARKER = 0x7D;

	static boolean isFrame(byte[] message) {
		return message.length > 0 && message[0] == MARKER;
	}

	/**
	 * Return whether this frame is a refusal, which a hub sends in reply to a frame whose
	 * incarnation ids it does not recognize.
	 */
	boolean isRefusal() {
		return this.packets.size() == 1 && this.packets.get(0).kind() == Packet.Kind.UNKNOWN;
	}

	/**
	 * Create the refusal with which a hub replies if it does not recognize the
	 * incarnation ids of this frame.
	 */
	FallbackFrame refusedBy(long incarnation) {
		return new FallbackFrame(incarnation, this.from, 0, List.of(Packet.of(Packet.Kind.UNKNOWN, 0, 0)));
	}

	byte[] toBytes() {
		int size = this.packets.stream().mapToInt((packet) -> packet.body().length + Packet.HEADER_SIZE + 5).sum();
		WireWriter writer = new WireWriter(size + 32).writeByte(MARKER).writeLong(this.from).writeLong(this.to);
		return writer.writeLong(this.firstSequence)
			.writeAll(this.packets, (to, packet) -> packet.writeTo(to))
			.toByteArray();
	}

	static FallbackFrame fromBytes(byte[] message) {
		WireReader reader = new WireReader(message);
		if (reader.readByte() != MARKER) {
			throw new WireException("Not a fallback frame");
		}
		return new FallbackFrame(reader.readLong(), reader.readLong(), reader.readLong(),
				new ArrayList<>(reader.readAll(Packet::readFrom)));
	}

}
