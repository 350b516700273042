/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.direct;

import io.processhub.cluster.Lane;
import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The unit that two members exchange over a direct connection.
 *
 * @param kind the kind of packet
 * @param lane the lane of a message
 * @param sequence the sequence number of a message, which increases by one with each
 * message
 * @param received the sequence number up to which the sender has received all messages (a
 * cumulative acknowledgement)
 * @param key the ordering key: messages with the same key keep their order
 * @param body the message
 */
public record Packet(Kind kind, Lane lane, long sequence, long received, int key, byte[] body) {

	private static final byte[] EMPTY = {};

	private static final Kind[] KINDS = Kind.values();

	private static final Lane[] LANES = Lane.values();

	/**
	 * The size of a packet header, in bytes.
	 */
	public static final int HEADER_SIZE = 22;

	static Packet message(Lane lane, long sequence, long received, int key, byte[] body) {
		return new Packet(Kind.MESSAGE, lane, sequence, received, key, body);
	}

	static Packet of(Kind kind, long sequence, long received) {
		return new Packet(kind, Lane.CONTROL, sequence, received, 0, EMPTY);
	}

	static Packet of(Kind kind, byte[] body) {
		return new Packet(kind, Lane.CONTROL, 0, 0, 0, body);
	}

	/**
	 * Create a packet from the fields that were read from the network.
	 * @param kind the ordinal of its kind
	 * @param lane the ordinal of its lane
	 * @throws WireException if there is no such kind or lane
	 */
	public static Packet read(int kind, int lane, long sequence, long received, int key, byte[] body) {
		if (kind < 0 || kind >= KINDS.length || lane < 0 || lane >= LANES.length) {
			throw new WireException("Invalid packet of kind " + kind + " on lane " + lane);
		}
		return new Packet(KINDS[kind], LANES[lane], sequence, received, key, body);
	}

	void writeTo(WireWriter writer) {
		writer.writeByte(this.kind.ordinal()).writeByte(this.lane.ordinal()).writeLong(this.sequence);
		writer.writeLong(this.received).writeInt(this.key).writeBytes(this.body);
	}

	static Packet readFrom(WireReader reader) {
		return new Packet(reader.readEnum(KINDS), reader.readEnum(LANES), reader.readLong(), reader.readLong(),
				reader.readInt(), reader.readBytes());
	}

	/**
	 * The kinds of packets. Their ordinals are part of the wire format.
	 */
	public enum Kind {

		/**
		 * The first packet in each direction, which carries a {@code Hello}.
		 */
		HELLO,

		/**
		 * The second packet, which announces the sequence number of the next message.
		 */
		BEGIN,

		/**
		 * A message of the hub.
		 */
		MESSAGE,

		/**
		 * An acknowledgement without a message.
		 */
		RECEIVED,

		/**
		 * Announces that the sender is closing and accepts no more messages.
		 */
		BYE,

		/**
		 * Rejects a {@code FallbackFrame} whose incarnation ids the rejecting hub does
		 * not recognize, for example because one of the two hubs has restarted.
		 */
		UNKNOWN

	}

}
