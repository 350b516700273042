/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.tls;

import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import org.springframework.util.StringUtils;

import io.processhub.cluster.NodeRegistration;
import io.processhub.cluster.NodeTable;

/**
 * Looks up the certificates that nodes have published in the {@link NodeTable}.
 * Thread-safe, and never blocks.
 * <p>
 * The cached rows answer for known nodes, even during a database outage. Any other lookup
 * waits for a new read of the table, because the node may just have registered. Lookups
 * share these reads, whose rate is limited.
 */
final class PublishedCertificates {

	private static final Duration CERTIFICATE_TIMEOUT = Duration.ofSeconds(5);

	/**
	 * The timeout of a lookup by address. It is short because it delays each connection
	 * to a node without TLS while the database is unresponsive.
	 */
	private static final Duration ADDRESS_TIMEOUT = Duration.ofMillis(500);

	private final NodeRegistration registration;

	PublishedCertificates(NodeRegistration registration) {
		this.registration = registration;
	}

	void publish(X509Certificate certificate) {
		this.registration.setCertificate(toPem(certificate));
	}

	/**
	 * Check that a row contains a certificate.
	 * @return a future with the reason to reject the certificate, if there is one
	 */
	CompletableFuture<Optional<String>> check(X509Certificate certificate) {
		String pem = StringUtils.trimAllWhitespace(toPem(certificate));
		Predicate<NodeTable.Node> owner = (node) -> node.certificate() != null
				&& pem.equals(StringUtils.trimAllWhitespace(node.certificate()));
		return readUnlessCached(owner, CERTIFICATE_TIMEOUT).thenApply((read) -> {
			if (isCached(owner)) {
				return Optional.empty();
			}
			return Optional.of(read
					? "its certificate is not in the node table. All nodes need the same database, application name, "
							+ "cluster name and settings under 'processhub.cluster.ssl'"
					: "its certificate is unknown, and the node table cannot be read at the moment");
		});
	}

	/**
	 * Find out whether a node at an address has published a certificate.
	 */
	CompletableFuture<Boolean> existsFor(String address) {
		Predicate<NodeTable.Node> owner = (node) -> node.certificate() != null && node.addresses().contains(address);
		return readUnlessCached(owner, ADDRESS_TIMEOUT).thenApply((read) -> isCached(owner));
	}

	private boolean isCached(Predicate<NodeTable.Node> filter) {
		return this.registration.rows().stream().map(NodeTable.Row::node).anyMatch(filter);
	}

	/**
	 * Read the table unless a cached row matches.
	 * @return a future with {@code false} if the read has failed or timed out
	 */
	private CompletableFuture<Boolean> readUnlessCached(Predicate<NodeTable.Node> filter, Duration timeout) {
		return isCached(filter) ? CompletableFuture.completedFuture(true)
				: this.registration.refresh()
					.handle((rows, failure) -> failure == null)
					.completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS);
	}

	private static String toPem(X509Certificate certificate) {
		try {
			return "-----BEGIN CERTIFICATE-----\n"
					+ Base64.getMimeEncoder(64, new byte[] { '\n' }).encodeToString(certificate.getEncoded())
					+ "\n-----END CERTIFICATE-----";
		}
		catch (CertificateEncodingException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
