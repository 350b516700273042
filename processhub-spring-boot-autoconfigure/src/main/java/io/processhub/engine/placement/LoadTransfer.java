/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.placement;

import java.util.LinkedHashMap;
import java.util.Map;

import io.processhub.HubNode;
import io.processhub.strategy.NodeLoad;

/**
 * Calculates how many processes a node migrates to each other node when the hub is
 * rebalanced. Nodes that have more processes than their share are matched with nodes that
 * have fewer, in an order that is the same on all nodes. Every node can therefore
 * calculate its own transfers without coordination, and all nodes end up with their
 * share.
 */
final class LoadTransfer {

	private LoadTransfer() {
	}

	/**
	 * Return how many processes a node migrates to each other node.
	 * @param shares how many processes each node should have
	 * @param loads the current load of each node, by node id
	 */
	static Map<HubNode, Integer> of(HubNode source, Map<HubNode, Integer> shares, Map<String, NodeLoad> loads) {
		int begin = 0;
		int end = 0;
		for (Map.Entry<HubNode, Integer> share : shares.entrySet()) {
			int surplus = excess(share, loads);
			if (share.getKey().equals(source)) {
				end = begin + Math.max(0, surplus);
				break;
			}
			begin += Math.max(0, surplus);
		}
		Map<HubNode, Integer> transfers = new LinkedHashMap<>();
		int missing = 0;
		for (Map.Entry<HubNode, Integer> share : shares.entrySet()) {
			int gap = Math.max(0, -excess(share, loads));
			int part = Math.min(end, missing + gap) - Math.max(begin, missing);
			if (part > 0) {
				transfers.put(share.getKey(), part);
			}
			missing += gap;
		}
		return transfers;
	}

	private static int excess(Map.Entry<HubNode, Integer> share, Map<String, NodeLoad> loads) {
		NodeLoad load = loads.get(share.getKey().id());
		return ((load != null) ? load.processes() : 0) - share.getValue();
	}

}
