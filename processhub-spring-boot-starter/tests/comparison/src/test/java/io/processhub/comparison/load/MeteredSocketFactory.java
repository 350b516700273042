/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.load;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import javax.net.SocketFactory;

/**
 * Creates sockets that count round trips to the database, and that can delay each of
 * them. A round trip begins with the first write after a read. The state is static
 * because the JDBC driver instantiates this class.
 */
public final class MeteredSocketFactory extends SocketFactory {

	private static final LongAdder roundTrips = new LongAdder();

	private static volatile long delayNanos;

	public static long roundTrips() {
		return roundTrips.sum();
	}

	static void setDelay(Duration delay) {
		delayNanos = delay.toNanos();
	}

	@Override
	public Socket createSocket() {
		return new MeteredSocket();
	}

	@Override
	public Socket createSocket(String host, int port) {
		throw new UnsupportedOperationException("The driver connects its sockets itself");
	}

	@Override
	public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
		throw new UnsupportedOperationException("The driver connects its sockets itself");
	}

	@Override
	public Socket createSocket(InetAddress host, int port) {
		throw new UnsupportedOperationException("The driver connects its sockets itself");
	}

	@Override
	public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) {
		throw new UnsupportedOperationException("The driver connects its sockets itself");
	}

	private static final class MeteredSocket extends Socket {

		private final AtomicBoolean writing = new AtomicBoolean();

		@Override
		public OutputStream getOutputStream() throws IOException {
			return new FilterOutputStream(super.getOutputStream()) {

				@Override
				public void write(byte[] bytes, int offset, int length) throws IOException {
					if (!MeteredSocket.this.writing.getAndSet(true)) {
						beginRoundTrip();
					}
					this.out.write(bytes, offset, length);
				}

			};
		}

		@Override
		public InputStream getInputStream() throws IOException {
			return new FilterInputStream(super.getInputStream()) {

				@Override
				public int read(byte[] bytes, int offset, int length) throws IOException {
					MeteredSocket.this.writing.set(false);
					return this.in.read(bytes, offset, length);
				}

			};
		}

		private static void beginRoundTrip() {
			roundTrips.increment();
			long end = System.nanoTime() + delayNanos;
			for (long remaining = delayNanos; remaining > 0; remaining = end - System.nanoTime()) {
				LockSupport.parkNanos(remaining);
			}
		}

	}

}
