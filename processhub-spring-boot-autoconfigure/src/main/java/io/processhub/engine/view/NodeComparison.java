/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.util.List;

import org.apache.commons.logging.Log;

import io.processhub.cluster.ProtocolVersion;
import io.processhub.engine.view.NodeRecord.Status;
import io.processhub.logging.EscapingLog;

/**
 * Logs how the protocol version and settings of other nodes differ from those of this
 * node.
 */
final class NodeComparison {

	private static final Log logger = EscapingLog.of(NodeComparison.class);

	private NodeComparison() {
	}

	/**
	 * Log how another node differs from this node.
	 * @param address the address of the other node's member
	 */
	static void log(String hub, NodeRecord self, NodeRecord record, String address) {
		if (record.status() == Status.DOWN) {
			return;
		}
		String node = "%s at %s".formatted(record.node(), address);
		if (record.isForeign()) {
			logger.warn(describeForeign(hub, record, address));
			return;
		}
		List<String> differences = self.sharedSettings().differences(record.sharedSettings());
		if (!differences.isEmpty()) {
			logger.warn("Node %s of hub '%s' has other settings than this node: %s. %s".formatted(node, hub,
					String.join(", ", differences),
					self.sharedSettings().placesLike(record.sharedSettings()) ? "They should be the same on all nodes"
							: "Until they are the same on all nodes, processes move between nodes that differ only as a last resort"));
		}
	}

	/**
	 * Explain to users that a node has another protocol version, and name the remedy.
	 */
	static String describeForeign(String hub, NodeRecord record, String address) {
		return ProtocolVersion.describeMismatch("Node %s at %s of hub '%s'".formatted(record.node(), address, hub));
	}

}
