/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.cert.X509Certificate;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

import org.jspecify.annotations.Nullable;

/**
 * The key material and trust material of a node. The constructor verifies that two nodes
 * with these credentials would authenticate each other.
 */
public final class NodeCredentials {

	private final SSLContext context;

	private final SSLParameters parameters;

	private final X509Certificate certificate;

	/**
	 * Create the credentials and verify them with an in-memory handshake.
	 * @param context the context that provides the key and the trusted certificates
	 * @param protocols the TLS versions, or {@code null} for the defaults of the context
	 * @param ciphers the cipher suites, or {@code null} for the defaults of the context
	 * @throws SSLException if a node would reject its own certificate
	 */
	public NodeCredentials(SSLContext context, String @Nullable [] protocols, String @Nullable [] ciphers)
			throws SSLException {
		this.context = context;
		this.parameters = new SSLParameters(ciphers, protocols);
		this.parameters.setNeedClientAuth(true);
		this.parameters.setUseCipherSuitesOrder(true);
		this.certificate = TlsSelfCheck.run(engine(true), engine(false));
	}

	public X509Certificate certificate() {
		return this.certificate;
	}

	SSLEngine engine(boolean client) {
		// Create the engine without a peer address, so that it never resumes a session
		// and every connection validates the certificates
		SSLEngine engine = this.context.createSSLEngine();
		engine.setUseClientMode(client);
		engine.setSSLParameters(this.parameters);
		return engine;
	}

	SSLSocket wrapSocket(Socket connected) throws IOException {
		SSLSocket socket = (SSLSocket) this.context.getSocketFactory()
			.createSocket(connected, connected.getInetAddress().getHostAddress(), connected.getPort(), true);
		socket.setSSLParameters(this.parameters);
		return socket;
	}

	@Override
	public String toString() {
		return "'%s' (serial number %x, issued by '%s', valid until %s)".formatted(
				this.certificate.getSubjectX500Principal(), this.certificate.getSerialNumber(),
				this.certificate.getIssuerX500Principal(), this.certificate.getNotAfter().toInstant());
	}

}
