/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNotRunningException;
import io.processhub.ProcessHubOperations;

/**
 * The key figures of a hub.
 *
 * @param alive whether the hub is running on this node
 * @param node the name of this node, or {@code null} if the hub is not running on it
 * @param nodes the number of nodes
 * @param processes the number of processes
 * @param failed the number of permanently failed processes
 * @param locked whether this node is moving processes or taking them over
 * @param partitioned whether this node is on a side of a network partition that has no
 * quorum
 * @since 0.1.0
 */
public record HubSummary(boolean alive, @Nullable String node, int nodes, int processes, int failed, boolean locked,
		boolean partitioned) {

	static HubSummary of(ProcessHubOperations hub) {
		return new HubSummary(hub.isAlive(), localNode(hub), hub.nodes().size(), hub.size(), hub.failed(),
				hub.isRebalancing(), hub.isPartitioned());
	}

	private static @Nullable String localNode(ProcessHubOperations hub) {
		try {
			return hub.localNode().name();
		}
		catch (HubNotRunningException ex) {
			return null;
		}
	}

}
