/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.hook;

import java.util.List;

import io.processhub.HubNode;

/**
 * Published when another node has left the hub because of a shutdown, a crash or a
 * network partition.
 *
 * @param hub the id of the hub
 * @param node the node that has left
 * @param nodes the remaining nodes, oldest first
 * @since 0.1.0
 */
public record PostClusterLeave(String hub, HubNode node, List<HubNode> nodes) implements HookPayload {

	public PostClusterLeave {
		nodes = List.copyOf(nodes);
	}

}
