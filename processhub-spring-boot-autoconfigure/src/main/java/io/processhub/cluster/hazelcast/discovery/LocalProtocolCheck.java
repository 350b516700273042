/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import io.processhub.cluster.ClusterSettings;

/**
 * Refuses to start beside a node of the same cluster on this machine that has another
 * protocol. Such a node may use another discovery and have no row in the node table, so
 * that only its {@link PortLabel} reveals it.
 */
public final class LocalProtocolCheck {

	private LocalProtocolCheck() {
	}

	/**
	 * Check the ports on which a node with the given settings may listen.
	 * @param named whether the application has set the name of the cluster
	 * @throws HazelcastClusterJoinException if a node with another protocol is running
	 */
	public static void check(ClusterSettings settings, boolean named) {
		int count = settings.portAutoIncrement() ? settings.portCount() : 1;
		for (int port = settings.port(); port < settings.port() + count; port++) {
			PortLabel.Owner owner = PortLabel.read(port);
			if (owner != null && !owner.hasCurrentProtocol() && isSameCluster(owner, settings, named)) {
				throw HazelcastClusterJoinException.otherProtocol(
						"The node of the cluster '%s' at port %d of this machine".formatted(owner.cluster(), port),
						"If it belongs to another deployment, give this one another 'processhub.cluster.name'.");
			}
		}
	}

	private static boolean isSameCluster(PortLabel.Owner owner, ClusterSettings settings, boolean named) {
		String application = settings.application();
		return owner.cluster().equals(settings.name()) || (!named && application != null
				&& owner.cluster().equals(LocalCluster.name(settings.name(), application)));
	}

}
