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
 * The key of a node, and whom it trusts. They are known to work: a node with these
 * credentials lets in another one with the same.
 *
 * @since 0.1.0
 */
public final class NodeCredentials {

	private final SSLContext context;

	private final SSLParameters parameters;

	private final X509Certificate certificate;

	/**
	 * Create credentials, and check them.
	 * @param context has the key, and decides who is trusted
	 * @param protocols the versions of TLS, or {@code null} for those of the context
	 * @param ciphers the cipher suites, or {@code null} for those of the context
	 * @throws SSLException if a node would refuse itself
	 */
	public NodeCredentials(SSLContext context, String @Nullable [] protocols, String @Nullable [] ciphers)
			throws SSLException {
		this.context = context;
		this.parameters = new SSLParameters(ciphers, protocols);
		this.parameters.setNeedClientAuth(true);
		this.parameters.setUseCipherSuitesOrder(true);
		this.certificate = SelfCheck.run(engine(true), engine(false));
	}

	public X509Certificate certificate() {
		return this.certificate;
	}

	SSLEngine engine(boolean client) {
		// Without the address of the peer, no session is resumed: each connection checks
		// the certificates
		SSLEngine engine = this.context.createSSLEngine();
		engine.setUseClientMode(client);
		engine.setSSLParameters(this.parameters);
		return engine;
	}

	SSLSocket over(Socket connected) throws IOException {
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
