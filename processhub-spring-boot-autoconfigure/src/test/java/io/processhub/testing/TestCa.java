/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.testing;

import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.util.function.ThrowingConsumer;
import org.springframework.util.function.ThrowingSupplier;

import io.processhub.cluster.tls.NodeCredentials;
import io.processhub.cluster.tls.NodeTls;
import io.processhub.cluster.tls.TlsMode;

/**
 * A certificate authority that lives as long as a test.
 */
public final class TestCa {

	private final X500Name name = new X500Name("CN=CA " + UUID.randomUUID());

	private final KeyPair keys = newKeys();

	private final String certificate = sign(this.name, this.keys, Instant.now().minusSeconds(60),
			(builder) -> builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true)));

	/**
	 * Return the certificate of the CA, as PEM.
	 */
	public String certificate() {
		return this.certificate;
	}

	public Identity issue(String dnsName) {
		return issue(dnsName, Instant.now().minusSeconds(60));
	}

	/**
	 * Issue a certificate that is valid for a day.
	 */
	public Identity issue(String dnsName, Instant from) {
		return issue(dnsName, from, KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth);
	}

	public Identity issueForServer(String dnsName) {
		return issue(dnsName, Instant.now().minusSeconds(60), KeyPurposeId.id_kp_serverAuth);
	}

	private Identity issue(String dnsName, Instant from, KeyPurposeId... purposes) {
		KeyPair subject = newKeys();
		String issued = sign(new X500Name("CN=" + dnsName), subject, from,
				(builder) -> builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes))
					.addExtension(Extension.subjectAlternativeName, false,
							new GeneralNames(new GeneralName(GeneralName.dNSName, dnsName))));
		return new Identity(issued, pem("PRIVATE KEY", subject.getPrivate().getEncoded()), this.certificate);
	}

	private String sign(X500Name subject, KeyPair subjectKeys, Instant from,
			ThrowingConsumer<X509v3CertificateBuilder> extensions) {
		X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(this.name,
				new BigInteger(63, ThreadLocalRandom.current()), Date.from(from),
				Date.from(from.plus(Duration.ofDays(1))), subject, subjectKeys.getPublic());
		extensions.accept(builder);
		return pem("CERTIFICATE",
				unchecked(() -> builder
					.build(new JcaContentSignerBuilder("SHA256withECDSA").build(this.keys.getPrivate()))
					.getEncoded()));
	}

	private static KeyPair newKeys() {
		KeyPairGenerator generator = unchecked(() -> KeyPairGenerator.getInstance("EC"));
		generator.initialize(256);
		return generator.generateKeyPair();
	}

	private static String pem(String type, byte[] content) {
		return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(type,
				Base64.getMimeEncoder().encodeToString(content));
	}

	private static <T> T unchecked(ThrowingSupplier<T> supplier) {
		return supplier.get();
	}

	/**
	 * What a node has, as PEM.
	 */
	public record Identity(String certificate, String key, String trusted) {

		public Identity alsoTrusting(TestCa other) {
			return new Identity(this.certificate, this.key, this.trusted + other.certificate());
		}

		public Identity withKeyOf(Identity other) {
			return new Identity(this.certificate, other.key(), this.trusted);
		}

		public SslBundle bundle() {
			return SslBundle
				.of(new PemSslStoreBundle(PemSslStoreDetails.forCertificate(this.certificate).withPrivateKey(this.key),
						PemSslStoreDetails.forCertificate(this.trusted)));
		}

		public NodeTls tls(TlsMode mode) {
			return tls(mode, "TLSv1.3");
		}

		public NodeTls tls(TlsMode mode, String protocol) {
			return new NodeTls(
					unchecked(() -> new NodeCredentials(bundle().createSslContext(), new String[] { protocol }, null)),
					mode);
		}

		/**
		 * Write the files of a bundle.
		 * @return the properties of a node that uses them
		 */
		public List<String> writeTo(Path directory) {
			String prefix = "spring.ssl.bundle.pem.nodes.";
			unchecked(() -> Files.createDirectories(directory));
			return unchecked(() -> List.of("processhub.cluster.ssl.bundle=nodes",
					prefix + "keystore.certificate="
							+ Files.writeString(directory.resolve("tls.crt"), this.certificate),
					prefix + "keystore.private-key=" + Files.writeString(directory.resolve("tls.key"), this.key),
					prefix + "truststore.certificate=" + Files.writeString(directory.resolve("ca.crt"), this.trusted)));
		}

	}

}
