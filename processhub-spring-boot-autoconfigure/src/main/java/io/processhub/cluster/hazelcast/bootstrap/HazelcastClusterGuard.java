/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.bootstrap;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.ClusterSettings;
import io.processhub.cluster.ClusterSettings.Discovery;
import io.processhub.cluster.NodeRegistration;
import io.processhub.cluster.hazelcast.discovery.LocalProtocolCheck;
import io.processhub.cluster.hazelcast.discovery.NodeTableCheck;
import io.processhub.cluster.hazelcast.discovery.NodeTableDiscovery;

/**
 * Keeps a member from forming a second cluster beside nodes that its discovery does not
 * find.
 */
public final class HazelcastClusterGuard {

	private HazelcastClusterGuard() {
	}

	/**
	 * Check the ports of this machine, and prepare the configuration of a member.
	 * @param named whether the application has set the name of the cluster
	 * @param registration the registration of the node, or {@code null} without a node
	 * table
	 * @throws io.processhub.cluster.hazelcast.discovery.HazelcastClusterJoinException if
	 * a node with another protocol is running
	 */
	public static void beforeJoin(Config config, ClusterSettings settings, boolean named,
			@Nullable NodeRegistration registration) {
		if (settings.discovery() != Discovery.NONE) {
			LocalProtocolCheck.check(settings, named);
		}
		if (registration != null) {
			NodeTableDiscovery.publishRowId(config, registration);
		}
	}

	/**
	 * Register a member that has joined its cluster without the node table. May block for
	 * {@link NodeRegistration#REFUSAL_DELAY}.
	 * @param name the name of the node, or {@code null} to use its address
	 * @throws io.processhub.cluster.hazelcast.discovery.HazelcastClusterJoinException if
	 * the table and the cluster disagree
	 */
	public static void afterJoin(HazelcastInstance instance, NodeRegistration registration, @Nullable String name) {
		NodeTableCheck.register(instance, registration, name, NodeRegistration.REFUSAL_DELAY);
	}

}
