/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

import com.hazelcast.cluster.Address;

/**
 * Finds out, without blocking, whether the node at an address uses another database than
 * this node. In a copy of a database, the row of a running node looks like that of a node
 * that is suspended or has lost the database: the heartbeat is stale, and the port is
 * open.
 * <p>
 * This node sends the id of its row, which it has committed before. The other node then
 * reads its own table, and replies whether the row is there. No clock takes part, and a
 * node that is suspended or cannot read its table never denies the row.
 * <p>
 * The exchange needs no TLS. The id is no secret, and any other program that replies in
 * place of the node proves just as well that the node is not at this address. Not
 * thread-safe.
 *
 * @see DatabaseInquiryHandler
 */
final class DatabaseInquiry implements AutoCloseable {

	/**
	 * The first byte of an inquiry. Neither TLS nor a protocol of Hazelcast begins with
	 * it.
	 */
	static final byte QUESTION = '?';

	/**
	 * The length of the id of a row, which is a UUID.
	 */
	static final int ID_LENGTH = 36;

	static final byte ROW_FOUND = 'Y';

	static final byte ROW_MISSING = 'N';

	static final byte TABLE_UNAVAILABLE = 'U';

	private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

	private final Address address;

	private final ByteBuffer request;

	private PortConnection connection;

	private boolean ended;

	private boolean otherDatabase;

	DatabaseInquiry(Address address, String localRowId) {
		this.address = address;
		this.request = StandardCharsets.US_ASCII.encode((char) QUESTION + localRowId);
		this.connection = new PortConnection(address);
	}

	/**
	 * Perform the next step, and return whether the node is known to use another
	 * database. One connection waits for the reply, because repeated ones would fill the
	 * accept queue of a suspended node.
	 */
	boolean poll() {
		if (this.ended && !this.otherDatabase && this.connection.age().compareTo(RETRY_INTERVAL) >= 0) {
			this.connection = new PortConnection(this.address);
			this.request.rewind();
			this.ended = false;
		}
		try {
			SocketChannel channel = this.ended ? null : this.connection.connect();
			if (channel != null) {
				exchange(channel);
			}
		}
		catch (IOException | UnsupportedAddressTypeException ex) {
			close();
		}
		return this.otherDatabase;
	}

	private void exchange(SocketChannel channel) throws IOException {
		channel.write(this.request);
		ByteBuffer reply = ByteBuffer.allocate(1);
		if (channel.read(reply) != 0) {
			this.otherDatabase = reply.get(0) == ROW_MISSING;
			close();
		}
	}

	@Override
	public void close() {
		this.ended = true;
		this.connection.close();
	}

}
