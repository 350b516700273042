/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.util.List;

import io.processhub.cluster.Lane;
import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * A group of messages that are sent together.
 *
 * @param hub the hub id
 * @param sender the member that sent the messages
 * @param number a counter that distinguishes the broadcasts of a sender, or 0 if the
 * batch is not a broadcast
 * @param lane the kind of traffic
 * @param messages the messages in sending order
 */
public record Batch(String hub, String sender, long number, Lane lane, List<byte[]> messages) {

	private static final Lane[] LANES = Lane.values();

	public byte[] toBytes() {
		int size = 100 + this.hub.length();
		for (byte[] message : this.messages) {
			size += message.length + 5;
		}
		return new WireWriter(size).writeString(this.hub)
			.writeString(this.sender)
			.writeLong(this.number)
			.writeByte(this.lane.ordinal())
			.writeAll(this.messages, WireWriter::writeBytes)
			.toByteArrayWithChecksum();
	}

	public static Batch fromBytes(byte[] bytes) {
		WireReader reader = WireReader.withChecksum(bytes);
		Batch batch = new Batch(reader.readString(), reader.readString(), reader.readLong(), reader.readEnum(LANES),
				reader.readAll(WireReader::readBytes));
		requireEnd(reader);
		return batch;
	}

	public static byte[] messagesToBytes(List<byte[]> messages) {
		int size = 9;
		for (byte[] message : messages) {
			size += message.length + 5;
		}
		return new WireWriter(size).writeAll(messages, WireWriter::writeBytes).toByteArrayWithChecksum();
	}

	public static List<byte[]> messagesFromBytes(byte[] bytes) {
		WireReader reader = WireReader.withChecksum(bytes);
		List<byte[]> messages = reader.readAll(WireReader::readBytes);
		requireEnd(reader);
		return messages;
	}

	private static void requireEnd(WireReader reader) {
		if (reader.remaining() > 0) {
			throw new WireException("Batch has " + reader.remaining() + " bytes too many");
		}
	}

}
