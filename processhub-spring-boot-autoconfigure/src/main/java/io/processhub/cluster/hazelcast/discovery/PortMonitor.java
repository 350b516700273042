/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;

import com.hazelcast.cluster.Address;

/**
 * Tracks, without blocking, whether a port accepts connections. The monitor holds one
 * idle connection, because repeated ones would fill the accept queue of a suspended node,
 * which would then look dead.
 */
final class PortMonitor implements AutoCloseable {

	private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(500);

	private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

	private final Address address;

	private PortConnection connection;

	private boolean closed;

	private State state = State.UNKNOWN;

	private boolean reacted;

	PortMonitor(Address address) {
		this.address = address;
		this.connection = new PortConnection(address);
	}

	State poll() {
		try {
			if (this.closed && isAttemptOlderThan(RETRY_INTERVAL)) {
				this.connection = new PortConnection(this.address);
				this.closed = false;
			}
			if (!this.closed) {
				advance();
			}
		}
		catch (IOException | UnsupportedAddressTypeException ex) {
			this.state = State.REFUSED;
			close();
		}
		return this.state;
	}

	private void advance() throws IOException {
		SocketChannel current = this.connection.connect();
		if (current != null) {
			if (!isSilent(current)) {
				this.reacted = true;
				close();
			}
			this.state = this.reacted ? State.ACTIVE : State.SILENT;
		}
		else if (isAttemptOlderThan(CONNECT_TIMEOUT)) {
			this.state = State.TIMED_OUT;
			if (isAttemptOlderThan(RETRY_INTERVAL.multipliedBy(2))) {
				close();
			}
		}
	}

	private boolean isSilent(SocketChannel connected) {
		try {
			return connected.read(ByteBuffer.allocate(1)) == 0;
		}
		catch (IOException ex) {
			return false;
		}
	}

	private boolean isAttemptOlderThan(Duration time) {
		return this.connection.age().compareTo(time) >= 0;
	}

	@Override
	public void close() {
		this.closed = true;
		this.connection.close();
	}

	/**
	 * The state of a port.
	 */
	enum State {

		/**
		 * The first connection attempt is in progress.
		 */
		UNKNOWN,

		/**
		 * The port accepts connections, and waits for the client.
		 */
		SILENT,

		/**
		 * The port accepts connections, and has sent data on one or has closed one. The
		 * proxy of a service mesh does that in place of a dead node.
		 */
		ACTIVE,

		/**
		 * The last attempt was refused, or there is no route.
		 */
		REFUSED,

		/**
		 * The last attempt has had no reply.
		 */
		TIMED_OUT;

		boolean isOpen() {
			return this == SILENT || this == ACTIVE;
		}

	}

}
