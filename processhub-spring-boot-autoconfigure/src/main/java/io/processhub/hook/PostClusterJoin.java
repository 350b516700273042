/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.hook;

import java.util.List;

import io.processhub.HubNode;

/**
 * Published when another node has joined the hub and accepts processes.
 *
 * @param hub the id of the hub
 * @param node the node that has joined
 * @param nodes all nodes of the hub, oldest first
 * @since 0.1.0
 */
public record PostClusterJoin(String hub, HubNode node, List<HubNode> nodes) implements HookPayload {

	public PostClusterJoin {
		nodes = List.copyOf(nodes);
	}

}
