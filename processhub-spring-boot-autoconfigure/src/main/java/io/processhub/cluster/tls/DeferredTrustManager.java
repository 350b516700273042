/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Lets the handshake of an {@link SSLEngine} complete with any certificate, and leaves
 * the decision to {@link NodeTls#authenticate}. The handshake still proves that the peer
 * has the private key of its certificate.
 * <p>
 * A trust manager cannot look up an unknown certificate in the database. The JDK calls it
 * with the lock of the engine held, which would block the I/O threads, and does not call
 * it at all for a resumed session.
 */
final class DeferredTrustManager extends X509ExtendedTrustManager {

	private final X509Certificate own;

	DeferredTrustManager(X509Certificate own) {
		this.own = own;
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {
		// The certificate is checked after the handshake
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {
		// The certificate is checked after the handshake
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
		requireOwn(chain);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
		requireOwn(chain);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
		requireOwn(chain);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
		requireOwn(chain);
	}

	/**
	 * Accept only the certificate of this node. No later check exists for a socket, which
	 * a node uses only to probe its own port.
	 */
	private void requireOwn(X509Certificate[] chain) throws CertificateException {
		if (!this.own.equals(chain[0])) {
			throw new CertificateException("The certificate belongs to another node");
		}
	}

	@Override
	public X509Certificate[] getAcceptedIssuers() {
		return new X509Certificate[0];
	}

}
