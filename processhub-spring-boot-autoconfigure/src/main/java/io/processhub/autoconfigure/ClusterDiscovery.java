/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.env.Environment;

import io.processhub.autoconfigure.hazelcast.ApplicationHazelcast;
import io.processhub.cluster.ClusterName;
import io.processhub.cluster.ClusterSettings.Discovery;
import io.processhub.cluster.NodeTable;

/**
 * Chooses the discovery of this node. The default depends on the database, so it cannot
 * be a default of the property.
 */
final class ClusterDiscovery {

	private ClusterDiscovery() {
	}

	static Discovery of(ClusterProperties properties, ListableBeanFactory beanFactory) {
		Discovery configured = properties.discovery();
		if (configured != null) {
			return configured;
		}
		return (!isStated(properties, beanFactory)
				&& beanFactory.getBeanProvider(NodeTable.class).getIfAvailable() != null) ? Discovery.JDBC
						: Discovery.TCP_IP;
	}

	/**
	 * Return whether the application says how its nodes find each other.
	 */
	static boolean isStated(ClusterProperties properties, ListableBeanFactory beanFactory) {
		return properties.discovery() != null || !properties.members().isEmpty()
				|| isLeftToApplication(properties, beanFactory);
	}

	/**
	 * Return whether the hubs use a Hazelcast member that the application configures.
	 */
	static boolean isLeftToApplication(ClusterProperties properties, ListableBeanFactory beanFactory) {
		return !properties.ownInstance() && ApplicationHazelcast.isDefined(beanFactory);
	}

	/**
	 * Return whether this node is a test context that has a cluster to itself.
	 */
	static boolean isIsolatedTest(ClusterProperties properties, Environment environment) {
		return ClusterName.of(properties.name()).equals(environment.getProperty(ClusterName.GENERATED_PROPERTY));
	}

}
