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
 * A handshake of a node with itself, in memory. It finds certificates that do not belong
 * to their key, have expired, are not trusted, or are for servers only.
 */
final class SelfCheck {

	private static final int MAX_STEPS = 200;

	private SelfCheck() {
	}

	/**
	 * Shake hands.
	 * @return the certificate that the server has shown
	 */
	static X509Certificate run(SSLEngine client, SSLEngine server) throws SSLException {
		// Room for a long chain of certificates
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
		throw new SSLException("The handshake does not end");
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
	 * The JDK ignores the dates of a certificate that is itself in the trust store.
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
