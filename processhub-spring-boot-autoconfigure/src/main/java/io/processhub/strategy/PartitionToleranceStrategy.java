/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.strategy;

import java.time.Duration;

/**
 * Strategy that decides whether this node's side of a network partition has a quorum and
 * may keep running. A side without a quorum stops its processes and rejects all
 * operations until it regains one. Implementations must be thread-safe and stateless.
 *
 * @since 0.1.0
 */
public interface PartitionToleranceStrategy {

	/**
	 * Return whether this side of the partition has a quorum. Called whenever the view or
	 * the history changes. Must be fast, and must depend only on its arguments.
	 * @param view the current view of the hub. All of its nodes count, including those
	 * that are joining or leaving. Nodes that have been unresponsive for too long are not
	 * in the view, even if they are still members of the cluster
	 * @param history the past membership of the hub
	 * @return whether there is a quorum
	 */
	boolean hasQuorum(HubView view, ClusterHistory history);

	/**
	 * Return the number of nodes required for a quorum. Used to report how many nodes are
	 * missing.
	 * @param view the current view of the hub
	 * @param history the past membership of the hub
	 * @return the number of nodes, or 0 (the default) if the quorum does not depend on a
	 * number of nodes
	 */
	default int requiredNodes(HubView view, ClusterHistory history) {
		return 0;
	}

	/**
	 * Return whether this strategy can ever deny a quorum. If so, the nodes exchange
	 * heartbeats, so that an isolated side detects the partition on its own.
	 * @return {@code true} by default; {@code false} if every side may always keep
	 * running
	 */
	default boolean demandsQuorum() {
		return true;
	}

	/**
	 * Return whether the member list in the database decides which side has the quorum.
	 * If so, {@link #hasQuorum} applies only while the hub has nodes with another quorum
	 * strategy.
	 * @return {@code false} by default
	 */
	default boolean usesMemberList() {
		return false;
	}

	/**
	 * Return how long lost nodes are remembered. A node counts towards
	 * {@link ClusterHistory#lost()} if it was lost at most this long before the most
	 * recent loss. While there is no quorum, a lost node is forgotten only when it
	 * returns.
	 * @return the time window, zero by default
	 */
	default Duration memory() {
		return Duration.ZERO;
	}

}
