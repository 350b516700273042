/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

import org.springframework.util.Assert;

/**
 * A trust manager that accepts only certificates with a given DNS name. It is needed if
 * the CA also signs the certificates of other applications. A wildcard in a certificate
 * does not match.
 */
public final class PeerNameTrustManager extends X509ExtendedTrustManager {

	private static final Integer DNS_NAME = 2;

	private final X509ExtendedTrustManager trust;

	private final String name;

	private PeerNameTrustManager(X509ExtendedTrustManager trust, String name) {
		this.trust = trust;
		this.name = name;
	}

	/**
	 * Wrap trust managers so that they also require a DNS name.
	 * @param name the DNS name that each peer must have among its subject alternative
	 * names
	 * @param managers the trust managers that perform all other checks
	 */
	public static TrustManager[] require(String name, TrustManager[] managers) {
		// Wrap only the first trust manager, because an SSLContext uses no other
		Assert.isTrue(managers.length > 0 && managers[0] instanceof X509ExtendedTrustManager,
				"A peer name needs an X509ExtendedTrustManager");
		return new TrustManager[] { new PeerNameTrustManager((X509ExtendedTrustManager) managers[0], name) };
	}

	private void checkName(X509Certificate certificate) throws CertificateException {
		Collection<List<?>> names = certificate.getSubjectAlternativeNames();
		if (names == null || names.stream()
			.noneMatch((each) -> DNS_NAME.equals(each.get(0)) && this.name.equalsIgnoreCase((String) each.get(1)))) {
			throw new CertificateException("The certificate '%s' lacks the DNS name '%s'"
				.formatted(certificate.getSubjectX500Principal(), this.name));
		}
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
		this.trust.checkClientTrusted(chain, type, engine);
		checkName(chain[0]);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
		this.trust.checkServerTrusted(chain, type, engine);
		checkName(chain[0]);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
		this.trust.checkClientTrusted(chain, type, socket);
		checkName(chain[0]);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
		this.trust.checkServerTrusted(chain, type, socket);
		checkName(chain[0]);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
		this.trust.checkClientTrusted(chain, type);
		checkName(chain[0]);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
		this.trust.checkServerTrusted(chain, type);
		checkName(chain[0]);
	}

	@Override
	public X509Certificate[] getAcceptedIssuers() {
		return this.trust.getAcceptedIssuers();
	}

}
