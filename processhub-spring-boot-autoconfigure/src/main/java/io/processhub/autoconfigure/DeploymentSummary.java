/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.env.Environment;

import io.processhub.autoconfigure.StoreDatabase.Location;
import io.processhub.autoconfigure.StoreDatabase.Unusable;
import io.processhub.autoconfigure.StoreDatabase.Usable;
import io.processhub.store.ProcessStore;

/**
 * Describes in one line where state is kept and how the cluster is formed.
 */
final class DeploymentSummary {

	private DeploymentSummary() {
	}

	static String of(ProcessHubProperties properties, ListableBeanFactory beanFactory) {
		return "By default, state is kept %s. %s".formatted(store(properties, beanFactory),
				cluster(properties.cluster(), beanFactory));
	}

	private static String store(ProcessHubProperties properties, ListableBeanFactory beanFactory) {
		StoreDatabase database = beanFactory.getBeanProvider(StoreDatabase.class).getIfAvailable();
		if (database instanceof Usable(String product, Location location)) {
			return switch (location) {
				case SERVER -> "in the %s database".formatted(product);
				case FILE -> "in the embedded %s database, which is a file".formatted(product);
				case MEMORY -> "in the embedded %s database, which ends with this JVM and which other JVMs do not see"
					.formatted(product);
			};
		}
		if (beanFactory.getBeanProvider(ProcessStore.class).getIfAvailable() != null) {
			return (properties.store().type() == StoreProperties.Type.MEMORY) ? "in the memory of this node"
					: "in the application's ProcessStore";
		}
		return "in the memory of the cluster, and is lost when all nodes stop"
				+ ((database instanceof Unusable unusable) ? ", because " + unusable.reason() : "");
	}

	private static String cluster(ClusterProperties cluster, ListableBeanFactory beanFactory) {
		if (ClusterDiscovery.isIsolatedTest(cluster, beanFactory.getBean(Environment.class))) {
			return "This test context is a cluster of its own";
		}
		if (ClusterDiscovery.isLeftToApplication(cluster, beanFactory)) {
			return "Nodes find each other through the application's Hazelcast configuration";
		}
		return switch (ClusterDiscovery.of(cluster, beanFactory)) {
			case JDBC -> "Nodes find each other through that database";
			case KUBERNETES -> "Nodes find each other through Kubernetes";
			case MULTICAST -> "Nodes find each other by multicast";
			case NONE -> "This node joins no other node";
			case TCP_IP -> cluster.members().isEmpty() ? "Nodes find each other on this machine only"
					: "Nodes find each other at " + String.join(", ", cluster.members());
		};
	}

}
