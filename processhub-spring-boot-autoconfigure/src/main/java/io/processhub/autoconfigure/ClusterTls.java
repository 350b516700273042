/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.util.ClassUtils;

import io.processhub.autoconfigure.ClusterProperties.Ssl;
import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.cluster.NodeRegistration;
import io.processhub.cluster.tls.NodeCredentials;
import io.processhub.cluster.tls.NodeTls;
import io.processhub.cluster.tls.PeerNameTrustManager;
import io.processhub.cluster.tls.TlsMode;
import io.processhub.time.HubScheduler;

/**
 * Creates the {@link NodeTls} of this node from an SSL bundle or with a generated
 * certificate. Rotates the credentials when the bundle is reloaded.
 */
final class ClusterTls {

	private static final Log logger = LogFactory.getLog(ClusterTls.class);

	private static final String BUNDLE = "processhub.cluster.ssl.bundle";

	private static final String MODE = "processhub.cluster.ssl.mode";

	private static final String PEER_NAME = "processhub.cluster.ssl.peer-name";

	private static final String CERTIFICATE_BUILDER = "org.wildfly.security.x500.cert.X509CertificateBuilder";

	/**
	 * The delay before a reloaded bundle that was unusable is tried again. The new
	 * certificate may not be valid yet according to this node's clock. Without a retry it
	 * would never be applied, because only a change of its file triggers a reload.
	 */
	private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

	private final String name;

	private final @Nullable String peerName;

	private final SslBundles bundles;

	private final Executor retryExecutor;

	private final NodeTls tls;

	private ClusterTls(String name, Ssl properties, SslBundles bundles, Executor retryExecutor) {
		this.name = name;
		this.peerName = properties.peerName();
		this.bundles = bundles;
		this.retryExecutor = retryExecutor;
		this.tls = new NodeTls(credentials(bundles.getBundle(name)),
				Objects.requireNonNullElse(properties.mode(), TlsMode.REQUIRE));
	}

	/**
	 * Create the TLS configuration that the properties describe.
	 * @param registration the registration in the node table, if the node uses that table
	 * @return the configuration, or {@code null} for plain text
	 */
	static @Nullable NodeTls create(Ssl properties, @Nullable NodeRegistration registration,
			Supplier<@Nullable SslBundles> provider, HubScheduler scheduler, Executor background) {
		String name = properties.bundle();
		if (properties.mode() == TlsMode.OFF) {
			if (name != null || properties.peerName() != null) {
				throw new InvalidHubPropertyException(MODE,
						"'%s' is 'off', but '%s' asks for TLS.".formatted(MODE, (name != null) ? BUNDLE : PEER_NAME),
						"Remove one of the two properties.", null);
			}
			logger.info("Connections between nodes are neither encrypted nor authenticated, as '%s' is 'off'"
				.formatted(MODE));
			return null;
		}
		if (name == null && registration != null) {
			return logStart(generate(properties, registration),
					"a generated certificate, and trusts the certificates in the node table");
		}
		if (name == null && properties.mode() == null && properties.peerName() == null) {
			return null;
		}
		if (name == null || name.isBlank()) {
			throw invalid(
					"Properties under 'processhub.cluster.ssl' are set, but '%s' names no SSL bundle."
						.formatted(BUNDLE),
					"Name a bundle, or remove these properties. Without them, nodes generate their certificates if "
							+ "'processhub.cluster.discovery' is 'jdbc', and otherwise use plain text.",
					null);
		}
		SslBundles bundles = provider.get();
		List<String> names = (bundles != null) ? bundles.getBundleNames() : List.of();
		if (bundles == null || !names.contains(name)) {
			throw invalid(
					"There is no SSL bundle '%s', which '%s' names; the bundles are %s.".formatted(name, BUNDLE, names),
					"Define it under 'spring.ssl.bundle.pem.%1$s' or 'spring.ssl.bundle.jks.%1$s'.".formatted(name),
					null);
		}
		ClusterTls cluster = new ClusterTls(name, properties, bundles,
				(task) -> scheduler.schedule(RETRY_DELAY, () -> background.execute(task)));
		bundles.addBundleUpdateHandler(name, cluster::update);
		return logStart(cluster.tls, "the certificate " + cluster.tls.credentials());
	}

	private static NodeTls generate(Ssl properties, NodeRegistration registration) {
		if (properties.peerName() != null) {
			throw new InvalidHubPropertyException(PEER_NAME,
					"'%s' is set, but the generated certificates of the discovery 'jdbc' have no DNS names."
						.formatted(PEER_NAME),
					"Remove the property, because nodes trust only the certificates in the node table, or set '%s'."
						.formatted(BUNDLE),
					null);
		}
		if (!ClassUtils.isPresent(CERTIFICATE_BUILDER, ClusterTls.class.getClassLoader())) {
			throw invalid(
					"This node cannot generate its certificate, because WildFly Elytron is not on the class path.",
					"Add org.wildfly.security:wildfly-elytron-x500-cert, which the starter includes, or set '%s'."
						.formatted(BUNDLE),
					null);
		}
		try {
			return NodeTls.generate(registration, Objects.requireNonNullElse(properties.mode(), TlsMode.REQUIRE));
		}
		catch (GeneralSecurityException | IOException | IllegalArgumentException ex) {
			throw invalid("This node cannot generate its certificate: %s.".formatted(NodeTls.reason(ex)),
					"Allow TLS 1.3 and ECDSA with the curve P-256 in the security settings of the JVM, or set '%s'."
						.formatted(BUNDLE),
					ex);
		}
	}

	/**
	 * Return the exception to throw when TLS is configured but the hubs would use the
	 * application's Hazelcast instance, which is not encrypted.
	 */
	static InvalidHubPropertyException unencryptedInstanceFailure(String instance) {
		return invalid(
				"TLS is enabled, but the hubs would use the application's Hazelcast instance '%s', which has no TLS."
					.formatted(instance),
				"Set 'processhub.cluster.own-instance' to true to give the hubs a member of their own.", null);
	}

	private static NodeTls logStart(NodeTls tls, String certificate) {
		logger.info("TLS between nodes is in the mode '%s', with %s".formatted(tls.mode(), certificate));
		if (tls.mode().acceptsPlainText()) {
			logger.warn("Any host that can reach the cluster port can join without a certificate until "
					+ "'processhub.cluster.ssl.mode' is 'require'");
		}
		return tls;
	}

	/**
	 * Apply a reloaded bundle. An unusable bundle is logged and retried instead of
	 * causing an exception, which would keep the bundle's other update handlers from
	 * being called.
	 */
	private synchronized void update(SslBundle bundle) {
		if (bundle != this.bundles.getBundle(this.name)) {
			return;
		}
		try {
			this.tls.rotate(credentials(bundle));
			logger.info("The SSL bundle '%s' has changed: new connections between nodes use the certificate %s"
				.formatted(this.name, this.tls.credentials()));
		}
		catch (InvalidHubPropertyException ex) {
			logger.error("%s This node keeps the certificate %s".formatted(ex.getMessage(), this.tls.credentials()));
			this.retryExecutor.execute(() -> update(bundle));
		}
	}

	private NodeCredentials credentials(SslBundle bundle) {
		try {
			checkStores(bundle.getStores());
			TrustManager[] trust = bundle.getManagers().getTrustManagers();
			SSLContext context = SSLContext.getInstance(bundle.getProtocol());
			context.init(bundle.getManagers().getKeyManagers(),
					(this.peerName != null) ? PeerNameTrustManager.require(this.peerName, trust) : trust, null);
			return new NodeCredentials(context, bundle.getOptions().getEnabledProtocols(),
					bundle.getOptions().getCiphers());
		}
		catch (InvalidHubPropertyException ex) {
			throw ex;
		}
		catch (SSLException ex) {
			throw invalid(
					"With the SSL bundle '%s', this node would reject its own certificate: %s.".formatted(this.name,
							NodeTls.reason(ex)),
					"The certificate must belong to the private key, be valid now, be issued by a CA of the truststore, "
							+ "allow both serverAuth and clientAuth, and have the 'processhub.cluster.ssl.peer-name' if "
							+ "that is set.",
					ex);
		}
		catch (GeneralSecurityException | RuntimeException ex) {
			throw invalid("The SSL bundle '%s' cannot be used: %s.".formatted(this.name, NodeTls.reason(ex)),
					"Check its files, passwords and options.", ex);
		}
	}

	private void checkStores(SslStoreBundle stores) {
		if (stores.getKeyStore() == null) {
			throw invalid("The SSL bundle '%s' has no keystore.".formatted(this.name),
					"Give it the certificate and the private key of this node.", null);
		}
		if (stores.getTrustStore() == null) {
			throw invalid(
					"The SSL bundle '%s' has no truststore, so anybody with a certificate of a public CA could join."
						.formatted(this.name),
					"Give it the certificate of the CA of the nodes.", null);
		}
	}

	private static InvalidHubPropertyException invalid(String description, String action, @Nullable Throwable cause) {
		return new InvalidHubPropertyException(BUNDLE, description, action, cause);
	}

}
