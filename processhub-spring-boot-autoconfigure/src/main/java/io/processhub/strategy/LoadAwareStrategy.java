/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.strategy;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.processhub.HubNode;

/**
 * A {@link DistributionStrategy} that takes the load of the nodes into account. Each node
 * periodically reports its load to the oldest node, which computes the capacity of every
 * node and broadcasts the result. Running processes stay on their node when the cluster
 * changes, as long as that node accepts processes.
 *
 * @since 0.1.0
 */
public interface LoadAwareStrategy extends DistributionStrategy {

	/**
	 * Return how often each node reports its load.
	 * @return the interval
	 */
	Duration pushInterval();

	/**
	 * Return how many samples of each node are kept.
	 * @return the number, at least 1
	 */
	int maxHistorySize();

	/**
	 * Compute the capacity of a node from its recent load.
	 * @param history the load samples of the node, newest last; never empty
	 * @return the capacity, as defined by {@link NodeLoad#capacity()}
	 */
	double capacity(List<LoadSample> history);

	/**
	 * Compute the placement for the failover of processes that have lost their node.
	 * Given the same arguments, all nodes must compute the same result for each process,
	 * regardless of the order in which they look up processes.
	 * @param view the current view of the hub
	 * @param loads the load of each target and of the lost nodes, by node id
	 * @return the placement, which must not change afterwards
	 */
	Placement takeover(HubView view, Map<String, NodeLoad> loads);

	/**
	 * Compute the placement for a batch of processes that this node places one after
	 * another: newly started processes, or the processes of a leaving node.
	 * @param view the current view of the hub
	 * @param loads the load of each target, by node id
	 * @return a placement that is used for one batch by one thread, and is notified of
	 * each decision through {@link Placement#placed(HubNode)}
	 */
	Placement batch(HubView view, Map<String, NodeLoad> loads);

	/**
	 * Compute how many processes each node should have after a rebalance.
	 * @param view the current view of the hub
	 * @param loads the load of each target, by node id
	 * @return the number of processes for each target; the numbers must add up to the
	 * current total of the targets
	 */
	Map<HubNode, Integer> shares(HubView view, Map<String, NodeLoad> loads);

	@Override
	default boolean isSticky() {
		return true;
	}

}
