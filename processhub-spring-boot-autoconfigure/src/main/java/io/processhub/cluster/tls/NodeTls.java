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
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;

import io.processhub.cluster.NodeRegistration;
import io.processhub.cluster.Registration;
import io.processhub.logging.ErrorText;
import io.processhub.logging.RateLimitedLog;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.core.NestedExceptionUtils;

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

	private final Set<Object> plainConnections = ConcurrentHashMap.newKeySet();

	private final TlsMode mode;

	private final @Nullable PublishedCertificates published;

	private volatile NodeCredentials credentials;

	public NodeTls(NodeCredentials credentials, TlsMode mode) {
		this(credentials, mode, null);
	}

	private NodeTls(NodeCredentials credentials, TlsMode mode, @Nullable PublishedCertificates published) {
		this.credentials = credentials;
		this.mode = mode;
		this.published = published;
	}

	/**
	 * Create an instance that has a new key pair, and trusts only the certificates in the
	 * node table.
	 * @param registration publishes the new certificate, and must not have registered yet
	 */
	public static NodeTls generate(NodeRegistration registration, TlsMode mode)
			throws GeneralSecurityException, IOException {
		NodeCredentials credentials = SelfSignedKeys.generate();
		PublishedCertificates published = new PublishedCertificates(registration);
		published.publish(credentials.certificate());
		return new NodeTls(credentials, mode, published);
	}

	public TlsMode mode() {
		return this.mode;
	}

	public boolean isGenerated() {
		return this.published != null;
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
	 * peer. No application data may pass in either direction until {@link #authenticate}
	 * has accepted that certificate.
	 * @param client whether this node has initiated the connection
	 */
	public SSLEngine engine(boolean client) {
		return this.credentials.engine(client);
	}

	/**
	 * Check the peer of a completed handshake, without blocking. The certificate of a
	 * known node is accepted at once.
	 * @return a future with the reason to reject the peer, if there is one
	 * @throws SSLPeerUnverifiedException if the handshake has failed
	 */
	public CompletableFuture<Optional<String>> authenticate(SSLEngine engine) throws SSLPeerUnverifiedException {
		X509Certificate peer = (X509Certificate) engine.getSession().getPeerCertificates()[0];
		// The trust manager of an SSL bundle has already checked the certificate
		return (this.published == null || peer.equals(this.credentials.certificate()))
				? CompletableFuture.completedFuture(Optional.empty()) : this.published.check(peer);
	}

	/**
	 * Decide, without blocking, whether to open a connection with TLS. The decision never
	 * depends on the behaviour of the peer, so a failed handshake causes no downgrade.
	 * @param address the cluster address of the peer, as {@code host:port}
	 */
	public CompletableFuture<Boolean> connectsWithTls(String address) {
		return (this.published != null && this.mode == TlsMode.PREFER) ? this.published.existsFor(address)
				: CompletableFuture.completedFuture(this.mode.connectsWithTls());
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
	 * @return a registration that must be closed when the connection closes
	 */
	public Registration usesPlainText(SocketAddress peer) {
		this.plainText.warn(() -> ("The connection with %s is neither encrypted nor authenticated, as "
				+ "'processhub.cluster.ssl.mode' is '%s'")
			.formatted(peer, this.mode));
		Object connection = new Object();
		this.plainConnections.add(connection);
		return () -> this.plainConnections.remove(connection);
	}

	/**
	 * Return the number of open plain-text connections.
	 */
	public int plainConnections() {
		return this.plainConnections.size();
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
		if (root.contains("Alert: user_canceled")) {
			return "the peer has cancelled the handshake, probably after a timeout because a node is overloaded or was suspended";
		}
		// Remove control characters before the text is logged, because it can contain
		// names from the peer's certificate, which are untrusted input
		return (message.contains(root) ? message : message + ": " + root).replaceAll("\\p{Cntrl}", " ");
	}

}
