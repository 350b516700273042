/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

import com.hazelcast.cluster.Address;

/**
 * Finds out, without blocking, whether the program at an open port is a Hazelcast member.
 * <p>
 * The probe sends the three bytes that open a connection between members, which a member
 * echoes. They are followed by an empty line, because most other servers react only to a
 * complete line or header. One connection serves for the whole wait, because repeated
 * ones would fill the accept queue of a suspended member.
 */
final class PortProbe implements AutoCloseable {

	private static final String MEMBER_PROTOCOL = "HZC";

	private final ByteBuffer request = StandardCharsets.US_ASCII.encode(MEMBER_PROTOCOL + "\r\n\r\n");

	private final ByteBuffer reply = ByteBuffer.allocate(MEMBER_PROTOCOL.length());

	private final PortConnection connection;

	private Result result = Result.SILENT;

	PortProbe(Address address) {
		this.connection = new PortConnection(address);
	}

	/**
	 * Perform the next non-blocking step of the probe, and return what is known about the
	 * port so far.
	 */
	Result poll() {
		if (this.result == Result.SILENT) {
			this.result = advance();
		}
		if (this.result != Result.SILENT) {
			close();
		}
		return this.result;
	}

	private Result advance() {
		SocketChannel connected;
		try {
			connected = this.connection.connect();
		}
		catch (IOException ex) {
			return Result.UNREACHABLE;
		}
		try {
			return (connected != null) ? exchange(connected) : Result.SILENT;
		}
		catch (IOException ex) {
			return Result.OTHER_PROGRAM;
		}
	}

	private Result exchange(SocketChannel connected) throws IOException {
		connected.write(this.request);
		boolean ended = connected.read(this.reply) < 0;
		String received = new String(this.reply.array(), 0, this.reply.position(), StandardCharsets.US_ASCII);
		if (received.equals(MEMBER_PROTOCOL)) {
			return Result.MEMBER;
		}
		return (ended || !MEMBER_PROTOCOL.startsWith(received)) ? Result.OTHER_PROGRAM : Result.SILENT;
	}

	Duration age() {
		return this.connection.age();
	}

	@Override
	public void close() {
		this.connection.close();
	}

	/**
	 * The result of a probe.
	 */
	enum Result {

		/**
		 * There is no reply yet. A suspended member behaves like this, too.
		 */
		SILENT,

		/**
		 * The reply is that of a member, of any cluster.
		 */
		MEMBER,

		/**
		 * The program has sent other bytes, or has closed the connection.
		 */
		OTHER_PROGRAM,

		/**
		 * The connection attempt has failed.
		 */
		UNREACHABLE

	}

}
