/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.tls;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.core.NestedExceptionUtils;

import io.processhub.cluster.Registration;
import io.processhub.logging.ErrorText;
import io.processhub.logging.RateLimitedLog;

/**
 * Provides TLS for the connections of a node. Each new connection uses the current
 * credentials. This class also logs failed handshakes and plain-text connections.
 * Thread-safe.
 */
public final class NodeTls {

	/**
	 * The timeout of a handshake. The first handshakes in a busy JVM can take seconds.
	 */
	public static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);

	private static final Log logger = LogFactory.getLog(NodeTls.class);

	private final RateLimitedLog failures = new RateLimitedLog(logger, System::nanoTime);

	private final RateLimitedLog plainText = new RateLimitedLog(logger, System::nanoTime);

	private final AtomicInteger plainConnections = new AtomicInteger();

	private final TlsMode mode;

	private volatile NodeCredentials credentials;

	public NodeTls(NodeCredentials credentials, TlsMode mode) {
		this.credentials = credentials;
		this.mode = mode;
	}

	public TlsMode mode() {
		return this.mode;
	}

	public NodeCredentials credentials() {
		return this.credentials;
	}

	/**
	 * Use the given credentials for new connections. Open connections are not affected.
	 */
	public void rotate(NodeCredentials credentials) {
		this.credentials = credentials;
	}

	/**
	 * Create the engine for a new connection. The engine requires a certificate from the
	 * peer.
	 * @param client whether this node has initiated the connection
	 */
	public SSLEngine engine(boolean client) {
		return this.credentials.engine(client);
	}

	/**
	 * Connect to an address, perform a TLS handshake, and disconnect. Blocks.
	 * @throws IOException if no trusted node completes the handshake
	 */
	public void probe(InetSocketAddress address) throws IOException {
		try (Socket socket = new Socket(Proxy.NO_PROXY)) {
			int timeout = (int) HANDSHAKE_TIMEOUT.toMillis();
			socket.connect(address, timeout);
			socket.setSoTimeout(timeout);
			try (SSLSocket secure = this.credentials.wrapSocket(socket)) {
				secure.startHandshake();
			}
		}
	}

	/**
	 * Log that this node or the peer has rejected a TLS connection.
	 */
	public void failed(SocketAddress peer, String reason) {
		this.failures.warn(() -> "TLS with %s failed: %s".formatted(peer, reason));
	}

	/**
	 * Log and count a plain-text connection.
	 * @return a registration that must be closed exactly once, when the connection closes
	 */
	public Registration usesPlainText(SocketAddress peer) {
		this.plainText.warn(() -> ("The connection with %s is neither encrypted nor authenticated, as "
				+ "'processhub.cluster.ssl.mode' is '%s'")
			.formatted(peer, this.mode));
		this.plainConnections.incrementAndGet();
		return this.plainConnections::decrementAndGet;
	}

	/**
	 * Return the number of open plain-text connections.
	 */
	public int plainConnections() {
		return this.plainConnections.get();
	}

	/**
	 * Run the delegated tasks of a handshake. If a task fails, the next {@code wrap} or
	 * {@code unwrap} throws the exception.
	 */
	public static void runTasks(SSLEngine engine) {
		for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
			task.run();
		}
	}

	/**
	 * Describe a handshake failure in one line. The description includes the root cause,
	 * which has details such as the date on which a certificate expired.
	 */
	public static String reason(Throwable failure) {
		String message = ErrorText.message(failure);
		String root = ErrorText.message(NestedExceptionUtils.getMostSpecificCause(failure));
		// Remove control characters before the text is logged, because it can contain
		// names from the peer's certificate, which are untrusted input
		return (message.contains(root) ? message : message + ": " + root).replaceAll("\\p{Cntrl}", " ");
	}

}
