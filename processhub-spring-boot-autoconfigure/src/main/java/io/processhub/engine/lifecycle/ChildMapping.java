/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.util.List;
import java.util.Map;
import java.util.Set;

import io.processhub.HubNode;
import io.processhub.InvalidProcessException;
import io.processhub.MissingChildMappingException;
import io.processhub.ProcessSpec;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Nodes;
import io.processhub.strategy.DistributionStrategy;

/**
 * The nodes that a caller has chosen for its processes (manual placement), validated
 * against the distribution strategy.
 */
final class ChildMapping {

	private final HubContext context;

	private final Nodes nodes;

	private final Map<String, List<String>> mapping;

	private final boolean guided;

	/**
	 * Create a mapping.
	 * @param mapping the node names by process id
	 * @throws InvalidProcessException if the mapping is not empty and the strategy does
	 * not support manual placement
	 */
	ChildMapping(HubContext context, Nodes nodes, DistributionStrategy distribution,
			Map<String, List<String>> mapping) {
		this.context = context;
		this.nodes = nodes;
		this.mapping = mapping;
		this.guided = distribution.isGuided();
		if (!mapping.isEmpty() && !this.guided) {
			throw new InvalidProcessException(context.hubId(), null,
					("The distribution strategy of hub '%s' does not support childMapping. Leave it out, or use the "
							+ "strategy 'guided'")
						.formatted(context.hubId()));
		}
	}

	/**
	 * Return the names of the nodes that the caller has chosen for a process.
	 * @return the names; empty if the distribution strategy chooses the nodes
	 * @throws MissingChildMappingException if the strategy requires a mapping and the
	 * process has none
	 * @throws InvalidProcessException if the number of distinct nodes differs from the
	 * number of instances
	 */
	List<String> nodes(String id) {
		if (!this.guided) {
			return List.of();
		}
		List<String> nodes = this.mapping.getOrDefault(id, List.of());
		if (nodes.isEmpty()) {
			throw new MissingChildMappingException(this.context.hubId(), id,
					("Process '%s' of hub '%s' has no node in childMapping, but the distribution strategy needs one. "
							+ "Available nodes: %s")
						.formatted(id, this.context.hubId(), names()));
		}
		for (String name : nodes) {
			if (name.isBlank() || name.length() > ProcessSpec.MAX_ID_LENGTH) {
				throw new InvalidProcessException(this.context.hubId(), id,
						"Process '%s' of hub '%s' is mapped to a node whose name is empty or too long".formatted(id,
								this.context.hubId()));
			}
		}
		int instances = this.nodes.cluster().replicas();
		if (nodes.size() != instances || Set.copyOf(nodes).size() != instances) {
			throw new InvalidProcessException(this.context.hubId(), id,
					("Process '%s' of hub '%s' is mapped to %s, but has %d %s. Map it to exactly that many different "
							+ "nodes")
						.formatted(id, this.context.hubId(), nodes, instances,
								(instances == 1) ? "instance" : "instances"));
		}
		return nodes;
	}

	private List<String> names() {
		return this.nodes.cluster().view().nodes().stream().map(HubNode::name).toList();
	}

}
