/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.tls;

import java.nio.ByteBuffer;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/**
 * Performs an in-memory TLS handshake of a node with itself. The handshake detects
 * certificates that do not match their key, have expired, are not trusted, or are valid
 * for server authentication only.
 */
final class TlsSelfCheck {

	private static final int MAX_STEPS = 200;

	private TlsSelfCheck() {
	}

	/**
	 * Perform the handshake.
	 * @return the certificate that the server has presented
	 */
	static X509Certificate run(SSLEngine client, SSLEngine server) throws SSLException {
		// Leave enough space for a long certificate chain
		int size = 4 * client.getSession().getPacketBufferSize();
		ByteBuffer toServer = ByteBuffer.allocate(size);
		ByteBuffer toClient = ByteBuffer.allocate(size);
		client.beginHandshake();
		server.beginHandshake();
		for (int step = 0; step < MAX_STEPS; step++) {
			step(client, toServer, toClient);
			step(server, toClient, toServer);
			if (isDone(client) && isDone(server)) {
				return valid((X509Certificate) client.getSession().getPeerCertificates()[0]);
			}
		}
		throw new SSLException("The TLS handshake did not complete");
	}

	private static void step(SSLEngine engine, ByteBuffer out, ByteBuffer in) throws SSLException {
		switch (engine.getHandshakeStatus()) {
			case NEED_TASK -> NodeTls.runTasks(engine);
			case NEED_WRAP -> engine.wrap(ByteBuffer.allocate(0), out);
			default -> {
				engine.unwrap(in.flip(), ByteBuffer.allocate(engine.getSession().getApplicationBufferSize()));
				in.compact();
			}
		}
	}

	private static boolean isDone(SSLEngine engine) {
		return engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING;
	}

	/**
	 * Check the validity period explicitly, because the JDK skips that check for a
	 * certificate that is itself in the trust store.
	 */
	private static X509Certificate valid(X509Certificate certificate) throws SSLException {
		try {
			certificate.checkValidity();
			return certificate;
		}
		catch (CertificateException ex) {
			throw new SSLException("validity check failed", ex);
		}
	}

}
