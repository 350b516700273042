/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;

import com.hazelcast.config.Config;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.ClusterSettings;

/**
 * The cluster of an application whose nodes are all on this machine, if nobody has named
 * one. It is named after the application, so that others stay out of it.
 * <p>
 * Nodes of {@code c2f0cb6} that replaced those of the release before have stayed in the
 * cluster of these, which has one name for all applications. What replaces them in turn
 * stays there, too.
 */
final class LocalCluster {

	private static final Log logger = LogFactory.getLog(LocalCluster.class);

	private final String sharedName;

	private final String application;

	/**
	 * The configuration of the member, for all but the name of the cluster and the port.
	 */
	private final Config config;

	private final ServerSocketEndpointConfig endpoint;

	private final int firstPort;

	private final int ports;

	/**
	 * Create a new {@code LocalCluster}.
	 * @param application the name of the application
	 * @param settings the settings, with the name that the cluster has otherwise
	 * @param config the configuration of the member
	 */
	LocalCluster(String application, ClusterSettings settings, Config config) {
		this.sharedName = settings.name();
		this.application = application;
		this.config = config;
		this.endpoint = (ServerSocketEndpointConfig) Objects
			.requireNonNull(config.getAdvancedNetworkConfig().getEndpointConfigs().get(EndpointQualifier.MEMBER));
		this.firstPort = this.endpoint.getPort();
		this.ports = this.endpoint.isPortAutoIncrement() ? this.endpoint.getPortCount() : 1;
	}

	/**
	 * Start the member.
	 * @param members starts members
	 * @return the member
	 */
	HazelcastInstance join(Function<Config, HazelcastInstance> members) {
		String name = name();
		PortLabel label = PortLabel.claim(this.firstPort, this.ports, owner(name));
		this.endpoint.setPort((label != null) ? label.port() : this.firstPort);
		this.endpoint.setPortCount(this.firstPort + this.ports - this.endpoint.getPort());
		OpenPortDiscovery.of(this.config).forEach((discovery) -> discovery.lookFor(name));
		HazelcastInstance instance = null;
		try {
			instance = members.apply(this.config.setClusterName(name));
			logger.info(("This node is in the cluster '%s' of the application '%s', as 'processhub.cluster.name' is "
					+ "not set")
				.formatted(name, this.application));
			return instance;
		}
		finally {
			if (label != null) {
				keep(label, instance);
			}
		}
	}

	private String name() {
		PortLabel.Owner shared = owner(this.sharedName);
		boolean isShared = IntStream.range(this.firstPort, this.firstPort + this.ports)
			.mapToObj(PortLabel::read)
			.anyMatch(shared::equals);
		return isShared ? this.sharedName : this.sharedName + "-" + this.application;
	}

	private PortLabel.Owner owner(String cluster) {
		return new PortLabel.Owner(cluster, this.application);
	}

	private static void keep(PortLabel label, @Nullable HazelcastInstance instance) {
		if (instance != null && instance.getCluster().getLocalMember().getAddress().getPort() == label.port()) {
			label.closeWith(instance);
		}
		else {
			label.close();
		}
	}

}
