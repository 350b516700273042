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
import io.processhub.engine.HubEngineVersion;

/**
 * Configuration for the discovery through the database.
 */
@Configuration(proxyBeanMethods = false)
class JdbcDiscoveryConfiguration {

	private static final String REGISTRATION = "processHubNodeRegistration";

	private static final String DISCOVERY = "processhub.cluster.discovery";

	/**
	 * Create the registration, or return {@code null} with any other discovery. The bean
	 * has no condition, because ahead-of-time processing would evaluate it at build time.
	 */
	@Bean(REGISTRATION)
	@Nullable NodeRegistration processHubNodeRegistration(ProcessHubProperties properties,
			ConfigurableListableBeanFactory beanFactory) {
		if (properties.cluster().discovery() != Discovery.JDBC) {
			return null;
		}
		if (!properties.cluster().ownInstance() && ApplicationHazelcast.isDefined(beanFactory)) {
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
			throw new InvalidHubPropertyException(DISCOVERY,
					"The property '%s' is 'jdbc', but the JDBC store, which provides the node table, is not configured."
						.formatted(DISCOVERY),
					"Set 'processhub.store.type' to 'jdbc', or choose another discovery.", null);
		}
		for (String name : beanFactory.getBeanNamesForType(NodeTable.class, true, false)) {
			beanFactory.registerDependentBean(name, REGISTRATION);
		}
		// Keep the row, and the connection to remove it, until the member has shut down
		beanFactory.registerDependentBean(REGISTRATION, ApplicationHazelcast.HUB_MEMBER);
		return new NodeRegistration(table, HubEngineVersion.PROTOCOL);
	}

}
