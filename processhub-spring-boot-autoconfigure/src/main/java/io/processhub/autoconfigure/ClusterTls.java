/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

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

import io.processhub.autoconfigure.ClusterProperties.Ssl;
import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.cluster.tls.NodeCredentials;
import io.processhub.cluster.tls.NodeTls;
import io.processhub.cluster.tls.PeerNameTrustManager;
import io.processhub.cluster.tls.TlsMode;
import io.processhub.time.HubScheduler;

/**
 * Creates the {@link NodeTls} of this node from an SSL bundle, and rotates its
 * credentials when the bundle is reloaded.
 */
final class ClusterTls {

	private static final Log logger = LogFactory.getLog(ClusterTls.class);

	private static final String BUNDLE = "processhub.cluster.ssl.bundle";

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
	 * @return the configuration, or {@code null} only if none of the TLS properties is
	 * set
	 */
	static @Nullable NodeTls create(Ssl properties, Supplier<@Nullable SslBundles> provider, HubScheduler scheduler,
			Executor background) {
		String name = properties.bundle();
		if (name == null && properties.mode() == null && properties.peerName() == null) {
			return null;
		}
		if (name == null || name.isBlank()) {
			throw invalid(
					"Properties under 'processhub.cluster.ssl' are set, but '%s' names no SSL bundle."
						.formatted(BUNDLE),
					"Name a bundle, or remove these properties if nodes are to talk in plain text.", null);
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
		cluster.logStart();
		return cluster.tls;
	}

	/**
	 * Return the exception to throw when TLS is configured but the hubs would use the
	 * application's Hazelcast instance, which is not encrypted.
	 */
	static InvalidHubPropertyException unencryptedInstanceFailure(String instance) {
		return invalid(
				"'%s' is set, but the hubs would use the application's Hazelcast instance '%s', which has no TLS."
					.formatted(BUNDLE, instance),
				"Set 'processhub.cluster.own-instance' to true to give the hubs a member of their own.", null);
	}

	private void logStart() {
		logger.info("TLS between nodes is in the mode '%s', with the certificate %s".formatted(this.tls.mode(),
				this.tls.credentials()));
		if (this.tls.mode().acceptsPlainText()) {
			logger.warn("Any host that can reach the cluster port can join without a certificate until "
					+ "'processhub.cluster.ssl.mode' is 'require'");
		}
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
