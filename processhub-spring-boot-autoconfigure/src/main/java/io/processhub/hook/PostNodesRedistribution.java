/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.hook;

import java.util.List;

import io.processhub.HubNode;

/**
 * Published when this node has finished reacting to a change in the set of nodes that
 * accept processes. It has moved the processes that now belong elsewhere, and has taken
 * over those that belong on this node, which may still be starting.
 *
 * @param hub the id of the hub
 * @param joined the nodes that have started to accept processes
 * @param left the nodes that no longer accept processes
 * @since 0.1.0
 */
public record PostNodesRedistribution(String hub, List<HubNode> joined, List<HubNode> left) implements HookPayload {

	public PostNodesRedistribution {
		joined = List.copyOf(joined);
		left = List.copyOf(left);
	}

}
