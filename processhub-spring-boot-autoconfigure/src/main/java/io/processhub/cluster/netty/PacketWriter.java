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
 * Writes a packet in pieces: its length, a checksum, its header and its body.
 */
final class PacketWriter {

	static final int PREFIX = 8;

	private final byte[] head = new byte[PREFIX + Packet.HEADER];

	private final byte[] body;

	private int written;

	PacketWriter(Packet packet) {
		this.body = packet.body();
		ByteBuffer header = ByteBuffer.wrap(this.head).position(PREFIX);
		header.put((byte) packet.kind().ordinal()).put((byte) packet.lane().ordinal());
		header.putLong(packet.number()).putLong(packet.received()).putInt(packet.key());
		header.putInt(0, this.body.length).putInt(4, checksum(this.head, this.body));
	}

	static int checksum(byte[] head, byte[] body) {
		CRC32C checksum = new CRC32C();
		checksum.update(head, PREFIX, Packet.HEADER);
		checksum.update(body, 0, body.length);
		return (int) checksum.getValue();
	}

	/**
	 * Return how much is still to be written.
	 */
	int left() {
		return this.head.length + this.body.length - this.written;
	}

	/**
	 * Write as much as there is room for.
	 * @return whether that was the rest
	 */
	boolean writeTo(ByteBuf piece) {
		write(piece, this.head, this.written);
		write(piece, this.body, this.written - this.head.length);
		return left() == 0;
	}

	/**
	 * Write as much of the whole packet as a socket takes at once.
	 * @param buffer has room for the packet
	 * @return whether that was all
	 */
	boolean writeTo(SocketChannel socket, ByteBuffer buffer) throws IOException {
		this.written = socket.write(buffer.clear().put(this.head).put(this.body).flip());
		return left() == 0;
	}

	private void write(ByteBuf piece, byte[] part, int from) {
		if (from >= 0 && from < part.length) {
			int length = Math.min(piece.maxWritableBytes(), part.length - from);
			piece.writeBytes(part, from, length);
			this.written += length;
		}
	}

}
