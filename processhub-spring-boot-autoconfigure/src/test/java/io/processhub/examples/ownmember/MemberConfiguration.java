/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.ownmember;

import com.hazelcast.config.AdvancedNetworkConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.ServerSocketEndpointConfig;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Configures a Hazelcast member that the application shares with its hubs.
 */
@Configuration(proxyBeanMethods = false)
class MemberConfiguration {

	@Bean
	Config hazelcastConfig(@Value("${grid.port}") int port, @Value("${grid.members}") String members) {
		Config config = new Config().setClusterName("shop-grid");
		config.setProperty("hazelcast.shutdownhook.enabled", "false");
		config.setProperty("hazelcast.operation.call.timeout.millis", "10000");
		config.setProperty("hazelcast.partition.migration.timeout", "10");
		config.setProperty("hazelcast.phone.home.enabled", "false");
		config.setProperty("hazelcast.socket.bind.any", "false");
		AdvancedNetworkConfig network = config.getAdvancedNetworkConfig().setEnabled(true);
		network.setMemberEndpointConfig(new ServerSocketEndpointConfig().setPort(port));
		network.getJoin().getAutoDetectionConfig().setEnabled(false);
		network.getJoin().getTcpIpConfig().setEnabled(true).addMember(members);
		return config;
	}

}
