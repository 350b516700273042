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
 * TLS for the connections of a node: gives each new one the credentials that are current,
 * and reports those that fail or go without. Thread-safe.
 *
 * @since 0.1.0
 */
public final class NodeTls {

	/**
	 * How long a handshake may take. The first ones of a busy JVM take seconds.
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
	 * Use other credentials for new connections. Open ones keep theirs.
	 * @param credentials the credentials
	 */
	public void rotate(NodeCredentials credentials) {
		this.credentials = credentials;
	}

	/**
	 * Return the engine for a new connection. It requires a certificate of the peer.
	 * @param client whether this node has made the connection
	 * @return the engine
	 */
	public SSLEngine engine(boolean client) {
		return this.credentials.engine(client);
	}

	/**
	 * Shake hands with a port, and hang up. Blocks.
	 * @param address the port
	 * @throws IOException if no trusted node answers there with TLS
	 */
	public void probe(InetSocketAddress address) throws IOException {
		try (Socket socket = new Socket(Proxy.NO_PROXY)) {
			int timeout = (int) HANDSHAKE_TIMEOUT.toMillis();
			socket.connect(address, timeout);
			socket.setSoTimeout(timeout);
			try (SSLSocket secure = this.credentials.over(socket)) {
				secure.startHandshake();
			}
		}
	}

	/**
	 * Report a connection that one of its sides has refused.
	 * @param peer the other side
	 * @param reason why
	 */
	public void failed(SocketAddress peer, String reason) {
		this.failures.warn(() -> "TLS with %s failed: %s".formatted(peer, reason));
	}

	/**
	 * Report a connection without TLS.
	 * @param peer the other side
	 * @return to be closed, once, when the connection is
	 */
	public Registration usesPlainText(SocketAddress peer) {
		this.plainText.warn(() -> ("The connection with %s is neither encrypted nor authenticated, as "
				+ "'processhub.cluster.ssl.mode' is '%s'")
			.formatted(peer, this.mode));
		this.plainConnections.incrementAndGet();
		return this.plainConnections::decrementAndGet;
	}

	/**
	 * Return how many open connections go without TLS.
	 * @return the number
	 */
	public int plainConnections() {
		return this.plainConnections.get();
	}

	/**
	 * Do the computations that a handshake waits for. If one fails, the next {@code wrap}
	 * or {@code unwrap} throws the exception.
	 * @param engine the engine
	 */
	public static void runTasks(SSLEngine engine) {
		for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
			task.run();
		}
	}

	/**
	 * Return why a handshake has failed, with what only the root cause says, such as the
	 * date on which a certificate expired.
	 * @param failure the failure
	 * @return one line
	 */
	public static String reason(Throwable failure) {
		String message = ErrorText.message(failure);
		String root = ErrorText.message(NestedExceptionUtils.getMostSpecificCause(failure));
		// Names in certificates are the peer's choice
		return (message.contains(root) ? message : message + ": " + root).replaceAll("\\p{Cntrl}", " ");
	}

}
