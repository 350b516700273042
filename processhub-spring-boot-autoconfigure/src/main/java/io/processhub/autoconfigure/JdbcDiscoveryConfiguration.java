/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.autoconfigure.hazelcast.ApplicationHazelcast;
import io.processhub.cluster.ClusterSettings.Discovery;
import io.processhub.cluster.NodeRegistration;
import io.processhub.cluster.NodeTable;
import io.processhub.cluster.ProtocolVersion;

/**
 * Configuration for the row of this node in the node table, through which nodes find each
 * other, or notice another cluster if they use another discovery.
 */
@Configuration(proxyBeanMethods = false)
class JdbcDiscoveryConfiguration {

	static final String REGISTRATION = "processHubNodeRegistration";

	private static final String DISCOVERY = "processhub.cluster.discovery";

	/**
	 * Create the registration, or return {@code null} without a node table. The bean has
	 * no condition, because ahead-of-time processing would evaluate it at build time.
	 */
	@Bean(REGISTRATION)
	@Nullable NodeRegistration processHubNodeRegistration(ProcessHubProperties properties,
			ConfigurableListableBeanFactory beanFactory) {
		boolean requested = properties.cluster().discovery() == Discovery.JDBC;
		if (requested && ClusterDiscovery.isLeftToApplication(properties.cluster(), beanFactory)) {
			throw new InvalidHubPropertyException(DISCOVERY,
					("The property '%s' is 'jdbc', but the hubs would use the application's Hazelcast instance or "
							+ "configuration, which has its own discovery.")
						.formatted(DISCOVERY),
					("Set 'processhub.cluster.own-instance' to true to give the hubs a member of their own, or remove '%s'.")
						.formatted(DISCOVERY),
					null);
		}
		NodeTable table = beanFactory.getBeanProvider(NodeTable.class).getIfAvailable();
		if (table == null) {
			if (requested) {
				throw missingTable(beanFactory.getBeanProvider(StoreDatabase.class).getIfAvailable());
			}
			return null;
		}
		for (String name : beanFactory.getBeanNamesForType(NodeTable.class, true, false)) {
			beanFactory.registerDependentBean(name, REGISTRATION);
		}
		// Keep the row, and the connection to remove it, until the member has shut down
		beanFactory.registerDependentBean(REGISTRATION, ApplicationHazelcast.HUB_MEMBER);
		return new NodeRegistration(table, ProtocolVersion.CURRENT);
	}

	private static InvalidHubPropertyException missingTable(@Nullable StoreDatabase database) {
		if (database instanceof StoreDatabase.Unusable(String reason, String remedy)) {
			return new InvalidHubPropertyException(DISCOVERY,
					"The property '%s' is 'jdbc', but %s.".formatted(DISCOVERY, reason),
					remedy + " Alternatively, choose another discovery.", null);
		}
		return new InvalidHubPropertyException(DISCOVERY,
				"The property '%s' is 'jdbc', but the JDBC store, which provides the node table, is not configured."
					.formatted(DISCOVERY),
				"Give the application a DataSource and leave 'processhub.store.type' unset, or choose another discovery.",
				null);
	}

}
