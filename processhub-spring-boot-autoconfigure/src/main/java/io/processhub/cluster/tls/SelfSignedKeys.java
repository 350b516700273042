/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.UUID;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.security.auth.x500.X500Principal;

import org.wildfly.security.x500.cert.X509CertificateBuilder;

/**
 * Generates a key pair and a self-signed certificate, which exist only in memory.
 * <p>
 * This is the only class that needs WildFly Elytron, which encodes the certificate and
 * leaves the cryptography to the JDK. Bouncy Castle is unsuitable for a starter, because
 * it conflicts with the other versions and the FIPS edition that applications use.
 */
final class SelfSignedKeys {

	/**
	 * The date that RFC 5280 defines for a certificate that does not expire.
	 */
	private static final ZonedDateTime NO_EXPIRY = ZonedDateTime.parse("9999-12-31T23:59:59Z");

	private SelfSignedKeys() {
	}

	static NodeCredentials generate() throws GeneralSecurityException, IOException {
		KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
		generator.initialize(new ECGenParameterSpec("secp256r1"));
		KeyPair keys = generator.generateKeyPair();
		X509Certificate certificate = certificate(keys);
		char[] password = {};
		// Use JKS, because PKCS #12 would slow down the start by deriving keys from the
		// password
		KeyStore store = KeyStore.getInstance("JKS");
		store.load(null, null);
		store.setKeyEntry("node", keys.getPrivate(), password, new X509Certificate[] { certificate });
		KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
		factory.init(store, password);
		SSLContext context = SSLContext.getInstance("TLS");
		context.init(factory.getKeyManagers(), new TrustManager[] { new DeferredTrustManager(certificate) }, null);
		// Exclude TLS 1.2, whose renegotiation could replace a certificate after its
		// check
		return new NodeCredentials(context, new String[] { "TLSv1.3" }, null);
	}

	private static X509Certificate certificate(KeyPair keys) throws CertificateException {
		X500Principal name = new X500Principal("CN=" + UUID.randomUUID());
		// Make the certificate valid at all times. The row of the node limits its
		// lifetime, so that no clock is involved.
		return new X509CertificateBuilder().setSubjectDn(name)
			.setIssuerDn(name)
			.setNotValidBefore(Instant.EPOCH.atZone(ZoneOffset.UTC))
			.setNotValidAfter(NO_EXPIRY)
			.setPublicKey(keys.getPublic())
			.setSigningKey(keys.getPrivate())
			.setSignatureAlgorithmName("SHA256withECDSA")
			.build();
	}

}
