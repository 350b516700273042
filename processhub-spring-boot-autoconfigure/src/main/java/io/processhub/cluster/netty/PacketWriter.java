/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.netty;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.zip.CRC32C;

import io.netty.buffer.ByteBuf;

import io.processhub.cluster.direct.Packet;

/**
 * Writes one packet, in several steps if necessary. The format is the length, a checksum,
 * the header and the body.
 */
final class PacketWriter {

	static final int PREFIX_SIZE = 8;

	private final byte[] head = new byte[PREFIX_SIZE + Packet.HEADER_SIZE];

	private final byte[] body;

	private int written;

	PacketWriter(Packet packet) {
		this.body = packet.body();
		ByteBuffer header = ByteBuffer.wrap(this.head).position(PREFIX_SIZE);
		header.put((byte) packet.kind().ordinal()).put((byte) packet.lane().ordinal());
		header.putLong(packet.sequence()).putLong(packet.received()).putInt(packet.key());
		header.putInt(0, this.body.length).putInt(4, checksum(this.head, this.body));
	}

	static int checksum(byte[] head, byte[] body) {
		CRC32C checksum = new CRC32C();
		checksum.update(head, PREFIX_SIZE, Packet.HEADER_SIZE);
		checksum.update(body, 0, body.length);
		return (int) checksum.getValue();
	}

	/**
	 * Return the number of bytes that remain to be written.
	 */
	int remaining() {
		return this.head.length + this.body.length - this.written;
	}

	/**
	 * Write as many bytes as fit into the buffer.
	 * @return whether the packet has been written completely
	 */
	boolean writeTo(ByteBuf chunk) {
		write(chunk, this.head, this.written);
		write(chunk, this.body, this.written - this.head.length);
		return remaining() == 0;
	}

	/**
	 * Write the packet from its start, as far as the socket accepts it without blocking.
	 * @param buffer a scratch buffer that is large enough for the packet
	 * @return whether the packet has been written completely
	 */
	boolean writeTo(SocketChannel socket, ByteBuffer buffer) throws IOException {
		this.written = socket.write(buffer.clear().put(this.head).put(this.body).flip());
		return remaining() == 0;
	}

	private void write(ByteBuf chunk, byte[] part, int from) {
		if (from >= 0 && from < part.length) {
			int length = Math.min(chunk.maxWritableBytes(), part.length - from);
			chunk.writeBytes(part, from, length);
			this.written += length;
		}
	}

}
