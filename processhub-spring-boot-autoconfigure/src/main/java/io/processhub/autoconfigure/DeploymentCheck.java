/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.core.env.Environment;

import io.processhub.autoconfigure.StoreDatabase.Location;
import io.processhub.autoconfigure.StoreDatabase.Usable;
import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.autoconfigure.strategy.StrategyOptions;
import io.processhub.cluster.ClusterName;
import io.processhub.cluster.ClusterSettings.Discovery;
import io.processhub.cluster.tls.TlsMode;

/**
 * Refuses deployments in which each instance of the application would keep its own state,
 * or in which nodes on several machines would be unprotected without saying so.
 */
final class DeploymentCheck {

	private static final String DISCOVERY = "processhub.cluster.discovery";

	private static final String SINGLE_NODE = "If only one instance ever runs, set '%s' to 'none'."
		.formatted(DISCOVERY);

	private static final Pattern LOOPBACK = Pattern.compile("127\\..*|localhost|\\[?[0:]+:0*1]?",
			Pattern.CASE_INSENSITIVE);

	private final ProcessHubProperties properties;

	private final ClusterProperties cluster;

	private final ListableBeanFactory beanFactory;

	private final Environment environment;

	private final Discovery discovery;

	DeploymentCheck(ProcessHubProperties properties, ListableBeanFactory beanFactory) {
		this.properties = properties;
		this.cluster = properties.cluster();
		this.beanFactory = beanFactory;
		this.environment = beanFactory.getBean(Environment.class);
		this.discovery = ClusterDiscovery.of(this.cluster, beanFactory);
	}

	/**
	 * Check the configuration, before the node joins a cluster.
	 */
	void checkConfiguration() {
		if (this.discovery == Discovery.NONE) {
			return;
		}
		CloudPlatform platform = CloudPlatform.getActive(this.environment);
		// The tests of an application may run on a cloud platform too
		if (platform != null && platform != CloudPlatform.NONE
				&& !this.environment.containsProperty(ClusterName.GENERATED_PROPERTY)) {
			requireSharedState(platform);
		}
		if (!ClusterDiscovery.isLeftToApplication(this.cluster, this.beanFactory) && listensOnNetwork()) {
			requireProtection("This node accepts nodes on other machines");
		}
	}

	/**
	 * Check the cluster that the node has joined. The properties do not show how far a
	 * member reaches that the application configures or customizes.
	 * @param otherMachines whether the cluster has members on other machines
	 */
	void checkCluster(boolean otherMachines) {
		if (otherMachines) {
			requireProtection("The cluster has nodes on other machines");
		}
	}

	private void requireSharedState(CloudPlatform platform) {
		Location location = (this.beanFactory.getBeanProvider(StoreDatabase.class)
			.getIfAvailable() instanceof Usable database) ? database.location() : null;
		boolean stated = ClusterDiscovery.isStated(this.cluster, this.beanFactory);
		if (location == Location.MEMORY || (location == Location.FILE && !stated)) {
			throw new InvalidHubPropertyException("spring.datasource.url",
					("The application runs on a cloud platform (%s), but its store is an embedded database. Each instance "
							+ "would have its own processes and state.")
						.formatted(platform),
					"Set 'spring.datasource.url' to a database that all instances share. " + SINGLE_NODE, null);
		}
		if (!stated && this.discovery != Discovery.JDBC) {
			throw new InvalidHubPropertyException(DISCOVERY,
					("The application runs on a cloud platform (%s), but has neither the JDBC store nor a discovery. Each "
							+ "instance would be a cluster of its own, and run every process.")
						.formatted(platform),
					"Give the application a DataSource and leave 'processhub.store.type' unset, or set '%s', for example to 'kubernetes'. %s"
						.formatted(DISCOVERY, SINGLE_NODE),
					null);
		}
	}

	private boolean listensOnNetwork() {
		String address = this.cluster.networkInterface();
		return this.cluster.publicAddress() != null || ((address != null) ? !isLoopback(address)
				: this.discovery == Discovery.KUBERNETES || this.discovery == Discovery.MULTICAST);
	}

	static boolean isLoopback(String address) {
		return LOOPBACK.matcher(address).matches();
	}

	private void requireProtection(String evidence) {
		if (this.discovery == Discovery.JDBC || ClusterDiscovery.isIsolatedTest(this.cluster, this.environment)) {
			return;
		}
		List<String> risks = new ArrayList<>();
		List<String> actions = new ArrayList<>();
		if (this.cluster.ssl().bundle() == null && this.cluster.ssl().mode() != TlsMode.OFF) {
			risks.add("it has no TLS, so any host that reaches its port could join");
			actions.add(
					"Set 'processhub.cluster.ssl.bundle', or set 'processhub.cluster.ssl.mode' to 'off' if the network is trusted.");
		}
		StrategyOptions options = new StrategyOptions(this.environment);
		for (String hub : ConfiguredHubs.of(this.properties, this.beanFactory).ids()) {
			if (!options.isSet(hub, "partition-tolerance", "strategy")) {
				risks.add("hub '%s' has no quorum, so both sides of a network partition would run its processes"
					.formatted(hub));
				actions.add(
						"Set 'processhub.hubs.%s.partition-tolerance.strategy' to a quorum, or to 'divergence' to accept that."
							.formatted(hub));
			}
		}
		if (!risks.isEmpty()) {
			actions.add("Alternatively, use a database and set '%s' to 'jdbc', which has TLS and a quorum."
				.formatted(DISCOVERY));
			throw new InvalidHubPropertyException(DISCOVERY,
					"%s, but %s.".formatted(evidence, String.join(", and ", risks)), String.join(" ", actions), null);
		}
	}

}
