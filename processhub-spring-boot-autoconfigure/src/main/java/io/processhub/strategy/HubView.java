/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.strategy;

import java.util.List;

import io.processhub.HubNode;

/**
 * Immutable snapshot of the membership of a hub, as seen by one node.
 *
 * @param version a number that increases whenever the view changes on this node
 * @param local this node
 * @param nodes all current nodes of the hub, including those that are joining or leaving,
 * oldest first
 * @param targets the nodes that processes may be placed on, oldest first
 * @since 0.1.0
 */
public record HubView(long version, HubNode local, List<HubNode> nodes, List<HubNode> targets) {

	public HubView {
		nodes = List.copyOf(nodes);
		targets = List.copyOf(targets);
	}

}
