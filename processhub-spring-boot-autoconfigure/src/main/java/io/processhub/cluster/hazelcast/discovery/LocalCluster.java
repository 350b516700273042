/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.util.Objects;
import java.util.function.Function;

import com.hazelcast.config.Config;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.ClusterSettings;

/**
 * Joins the cluster of an application whose nodes all run on this machine, if no cluster
 * name is configured. The cluster is named after the application, so that other
 * applications do not join it.
 */
public final class LocalCluster {

	private static final Log logger = LogFactory.getLog(LocalCluster.class);

	private final String defaultName;

	private final String application;

	/**
	 * The configuration of the member, in which this class sets the cluster name and the
	 * port.
	 */
	private final Config config;

	private final ServerSocketEndpointConfig endpoint;

	private final int firstPort;

	private final int ports;

	/**
	 * Create a new {@code LocalCluster}.
	 * @param application the name of the application
	 * @param settings the settings, which contain the default cluster name
	 */
	public LocalCluster(String application, ClusterSettings settings, Config config) {
		this.defaultName = settings.name();
		this.application = application;
		this.config = config;
		this.endpoint = (ServerSocketEndpointConfig) Objects
			.requireNonNull(config.getAdvancedNetworkConfig().getEndpointConfigs().get(EndpointQualifier.MEMBER));
		this.firstPort = this.endpoint.getPort();
		this.ports = this.endpoint.isPortAutoIncrement() ? this.endpoint.getPortCount() : 1;
	}

	/**
	 * Choose the cluster name and the port, and start the member.
	 * @param members the function that starts a member from a configuration
	 */
	public HazelcastInstance join(Function<Config, HazelcastInstance> members) {
		String name = name(this.defaultName, this.application);
		HazelcastInstance instance = join(name, members);
		logger.info(("This node is in the cluster '%s' of the application '%s', as 'processhub.cluster.name' is "
				+ "not set")
			.formatted(name, this.application));
		return instance;
	}

	/**
	 * Choose the port, and start a member that does not contact the members of other
	 * clusters on this machine.
	 * @param name the cluster name
	 * @param members the function that starts a member from a configuration
	 */
	public HazelcastInstance join(String name, Function<Config, HazelcastInstance> members) {
		PortLabel label = PortLabel.claim(this.firstPort, this.ports, owner(name));
		this.endpoint.setPort((label != null) ? label.port() : this.firstPort);
		this.endpoint.setPortCount(this.firstPort + this.ports - this.endpoint.getPort());
		OpenPortDiscovery.of(this.config).forEach((discovery) -> discovery.restrictTo(name));
		HazelcastInstance instance = null;
		try {
			instance = members.apply(this.config.setClusterName(name));
			return instance;
		}
		finally {
			if (label != null) {
				keep(label, instance);
			}
		}
	}

	static String name(String defaultName, String application) {
		return defaultName + "-" + application;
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
