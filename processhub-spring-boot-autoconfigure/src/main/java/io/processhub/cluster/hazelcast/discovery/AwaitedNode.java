/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import com.hazelcast.cluster.Address;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.NodeTable.Node;
import io.processhub.cluster.hazelcast.MemberAddresses;

/**
 * A node that prevents a starting node from founding a cluster.
 *
 * @param address the address of the node
 * @param node the content of its row, or {@code null} if the address is from the
 * configuration
 * @param reason why the starting node is waiting
 * @param otherCluster the name of its cluster, or {@code null} if the starting node has
 * the same
 */
record AwaitedNode(Address address, @Nullable Node node, Reason reason, @Nullable String otherCluster) {

	private static final String SEPARATE_STORES = "give each cluster its own database or "
			+ "'processhub.store.jdbc.table-prefix'. For development, you can also set 'processhub.store.type' to 'memory'.";

	private static final String ADDRESS_REMEDY = "If the nodes run in containers with published ports or behind NAT, set "
			+ "'processhub.cluster.public-address' on each node to the address and the published port of its machine. If a "
			+ "node listens on the wrong address of its machine, set 'processhub.cluster.interface'. If the nodes should "
			+ "form separate clusters, " + SEPARATE_STORES;

	private static final String NETWORK_REMEDY = "Allow connections between all nodes on the cluster port. "
			+ ADDRESS_REMEDY;

	AwaitedNode(Address address, @Nullable Node node, Reason reason) {
		this(address, node, reason, null);
	}

	String describe() {
		return "%s, which %s".formatted(name(), this.reason.description.formatted(this.otherCluster));
	}

	String name() {
		return "%s at %s".formatted((this.node != null) ? "node '" + this.node.name() + "'" : "the member",
				MemberAddresses.format(this.address));
	}

	/**
	 * The reasons to wait for a node, each with its remedy.
	 */
	enum Reason {

		JOINABLE("is running and reachable, but has not accepted this node",
				"Check that the other node can connect to this one, and that 'processhub.cluster.name' and the "
						+ "properties under 'processhub.cluster.ssl' match. If the nodes should form separate clusters, "
						+ SEPARATE_STORES),

		UNREGISTERED("has no row in the node table and has not accepted this node",
				"While some nodes use another discovery and plain text, set 'processhub.cluster.ssl.mode' to 'prefer'. "
						+ "If another program listens there, remove the address from the configured members."),

		REFUSED("has a recent heartbeat, but connections to it are refused or have no route", NETWORK_REMEDY),

		TIMED_OUT("has a recent heartbeat, but connections to it time out", NETWORK_REMEDY),

		SAME_ADDRESS("has a recent heartbeat, but uses the address of this node on another machine or network",
				ADDRESS_REMEDY),

		NOT_FOUND("uses the same process store, but is not in the cluster of this node",
				"Remove 'processhub.cluster.discovery' and 'processhub.cluster.members' on all nodes, so that they find each "
						+ "other through the database, or correct these properties. If the nodes should form separate clusters, "
						+ SEPARATE_STORES),

		OTHER_PROTOCOL("runs another release of ProcessHub", "Stop all nodes, then start the new version."),

		OTHER_VERSION("has another minor version of Hazelcast", "Use the same minor version on all nodes."),

		OTHER_CLUSTER("uses the same process store under the cluster name '%s'",
				"Give all nodes the same 'processhub.cluster.name', because two clusters would take the stored processes "
						+ "away from each other. To rename a cluster, stop all of its nodes first. To run separate clusters, "
						+ SEPARATE_STORES),

		SUSPENDED("has stopped its heartbeats, but still accepts connections",
				"The other node may be suspended, or may have lost the database. Check that node, or wait until this "
						+ "node continues without it. If this database is a copy, leave the other node running, and wait."),

		UNCERTAIN("may still be running", "Check that the database is available without interruptions."),

		STARTING("has started earlier and has no cluster yet", "See the log of the other node.");

		private final String description;

		private final String remedy;

		Reason(String description, String remedy) {
			this.description = description;
			this.remedy = remedy;
		}

		/**
		 * Return whether the node has a recent heartbeat, and cannot be joined.
		 */
		boolean isSeparate() {
			return switch (this) {
				case REFUSED, TIMED_OUT, SAME_ADDRESS, NOT_FOUND, OTHER_PROTOCOL, OTHER_CLUSTER -> true;
				case JOINABLE, UNREGISTERED, OTHER_VERSION, SUSPENDED, UNCERTAIN, STARTING -> false;
			};
		}

		String remedy() {
			return this.remedy;
		}

	}

}
