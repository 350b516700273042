/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.netty;

import java.nio.ByteBuffer;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.direct.Packet;
import io.processhub.wire.WireException;

/**
 * Reassembles packets from the chunks of bytes that a channel receives.
 */
final class PacketReader {

	/**
	 * An upper bound for the size of a message. A larger length field indicates corrupt
	 * data.
	 */
	private static final int MAX_SIZE = 1 << 29;

	private final byte[] head = new byte[PacketWriter.PREFIX_SIZE + Packet.HEADER_SIZE];

	private int headRead;

	private byte @Nullable [] body;

	private int bodyRead;

	/**
	 * Return the next packet, or {@code null} if more bytes are needed.
	 * @throws WireException if the bytes are not a valid packet
	 */
	@Nullable Packet read(ByteBuf bytes) {
		this.headRead += read(bytes, this.head, this.headRead);
		if (this.headRead < this.head.length) {
			return null;
		}
		ByteBuffer header = ByteBuffer.wrap(this.head);
		if (this.body == null) {
			int length = header.getInt(0);
			if (length < 0 || length > MAX_SIZE) {
				throw new WireException("Invalid packet length of " + length + " bytes");
			}
			this.body = new byte[length];
			this.bodyRead = 0;
		}
		byte[] current = this.body;
		this.bodyRead += read(bytes, current, this.bodyRead);
		if (this.bodyRead < current.length) {
			return null;
		}
		if (PacketWriter.checksum(this.head, current) != header.getInt(4)) {
			throw new WireException("A packet has an invalid checksum");
		}
		this.headRead = 0;
		this.body = null;
		header.position(PacketWriter.PREFIX_SIZE);
		return Packet.read(header.get(), header.get(), header.getLong(), header.getLong(), header.getInt(), current);
	}

	private static int read(ByteBuf from, byte[] to, int position) {
		int length = Math.min(from.readableBytes(), to.length - position);
		from.readBytes(to, position, length);
		return length;
	}

}
