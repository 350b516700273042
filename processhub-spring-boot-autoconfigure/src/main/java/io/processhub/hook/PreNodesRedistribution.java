/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.hook;

import java.util.List;

import io.processhub.HubNode;

/**
 * Published when the set of nodes that accept processes has changed, before this node
 * moves or takes over processes.
 *
 * @param hub the id of the hub
 * @param joined the nodes that have started to accept processes
 * @param left the nodes that no longer accept processes
 * @since 0.1.0
 */
public record PreNodesRedistribution(String hub, List<HubNode> joined, List<HubNode> left) implements HookPayload {

	public PreNodesRedistribution {
		joined = List.copyOf(joined);
		left = List.copyOf(left);
	}

}
