/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.util.List;
import java.util.stream.Collectors;

import org.springframework.util.StringUtils;

import io.processhub.ProcessHubException;
import io.processhub.cluster.ProtocolVersion;
import io.processhub.cluster.hazelcast.discovery.AwaitedNode.Reason;

/**
 * Thrown when a starting member can neither join the running nodes nor found a cluster.
 */
public class HazelcastClusterJoinException extends ProcessHubException {

	private static final long serialVersionUID = 1L;

	private final String action;

	HazelcastClusterJoinException(String description, String action) {
		super("", null, description, null);
		this.action = action;
	}

	/**
	 * Return the exception for running nodes that use the store of this node, but are not
	 * in its cluster.
	 */
	static HazelcastClusterJoinException otherCluster(String address, List<AwaitedNode> nodes) {
		for (AwaitedNode node : nodes) {
			if (node.reason() == Reason.OTHER_PROTOCOL) {
				return otherProtocol(StringUtils.capitalize(node.name()),
						"If it belongs to another deployment, give this one its own database or 'processhub.store.jdbc.table-prefix'.");
			}
		}
		return new HazelcastClusterJoinException(
				"This node at %s does not start, because it would form a second cluster on one database. It has found %s."
					.formatted(address,
							nodes.stream().map(AwaitedNode::describe).collect(Collectors.joining("; and "))),
				nodes.stream().map((node) -> node.reason().remedy()).distinct().collect(Collectors.joining(" ")));
	}

	static HazelcastClusterJoinException otherProtocol(String node, String action) {
		return new HazelcastClusterJoinException(ProtocolVersion.describeMismatch(node) + ".", action);
	}

	public String getAction() {
		return this.action;
	}

}
