/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.util.List;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleListener;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.internal.server.ServerConnectionManager;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.hazelcast.MemberAddresses;

/**
 * Describes what a starting member is waiting for. Hazelcast logs the steps of its join
 * only at debug level.
 */
public final class JoinProgress implements HazelcastInstanceAware, LifecycleListener {

	private volatile @Nullable HazelcastInstance instance;

	@Override
	public void setHazelcastInstance(HazelcastInstance instance) {
		this.instance = instance;
	}

	// Ignore lifecycle events. This class is registered as a listener only so that
	// Hazelcast calls setHazelcastInstance() before the member joins.
	@Override
	public void stateChanged(LifecycleEvent event) {
	}

	public String describe() {
		HazelcastInstance current = this.instance;
		try {
			if (current != null && current.getCluster() instanceof ClusterServiceImpl cluster) {
				return cluster.isJoined() ? describeConnections(cluster) : describeJoin(current, cluster);
			}
		}
		catch (RuntimeException | LinkageError ex) {
			// Use the generic description, because the member is shutting down, or this
			// version of Hazelcast has different internals
		}
		return "its Hazelcast member to start";
	}

	private String describeJoin(HazelcastInstance instance, ClusterServiceImpl cluster) {
		Address oldest = cluster.getMasterAddress();
		if (oldest != null) {
			return "the oldest member of the cluster, at %s, to accept it".formatted(MemberAddresses.format(oldest));
		}
		if (cluster.getNodeEngine().getNode().getJoiner() instanceof NodeTableJoiner joiner) {
			return joiner.describe();
		}
		List<Address> open = OpenPortDiscovery.of(instance.getConfig())
			.stream()
			.flatMap((discovery) -> discovery.openAddresses(cluster.getThisAddress()).stream())
			.toList();
		return open.isEmpty() ? "the discovery of other members"
				: "a reply to its join request from %s, where a port is open".formatted(MemberAddresses.format(open));
	}

	private String describeConnections(ClusterServiceImpl cluster) {
		ServerConnectionManager connections = cluster.getNodeEngine()
			.getNode()
			.getServer()
			.getConnectionManager(EndpointQualifier.MEMBER);
		List<Address> missing = cluster.getMembers()
			.stream()
			.filter((member) -> !member.localMember())
			.map(Member::getAddress)
			.filter((address) -> connections.get(address) == null)
			.toList();
		return missing.isEmpty() ? "its Hazelcast member, which has joined the cluster, to complete its start"
				: "a connection to the cluster members at " + MemberAddresses.format(missing);
	}

}
