/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.time.Duration;

import com.hazelcast.cluster.Address;
import org.jspecify.annotations.Nullable;

/**
 * A non-blocking attempt to connect to a port. Not thread-safe.
 */
final class PortConnection implements AutoCloseable {

	private final long start = System.nanoTime();

	private final Address address;

	private @Nullable SocketChannel channel;

	PortConnection(Address address) {
		this.address = address;
	}

	/**
	 * Begin or continue the attempt.
	 * @return the channel, or {@code null} while it is not connected yet
	 */
	@Nullable SocketChannel connect() throws IOException {
		SocketChannel current = this.channel;
		if (current == null) {
			current = SocketChannel.open();
			this.channel = current;
			current.configureBlocking(false);
			current.connect(this.address.getInetSocketAddress());
		}
		return current.finishConnect() ? current : null;
	}

	Duration age() {
		return Duration.ofNanos(System.nanoTime() - this.start);
	}

	@Override
	public void close() {
		try {
			if (this.channel != null) {
				this.channel.close();
			}
		}
		catch (IOException ex) {
			// Ignore the failure, because the channel is not used again
		}
	}

}
