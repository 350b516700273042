/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.tasks;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.registry.Registry;
import io.processhub.supervisor.definition.TaskType;

/**
 * The nodes that can run granted attempts, and the means to reach them.
 */
public record TaskCluster(Nodes nodes, Requests requests, Registry registry, NodeReadiness readiness) {

	int nodeCount() {
		return this.nodes.cluster().view().nodes().size();
	}

	/**
	 * Return the ids of the other nodes.
	 */
	List<String> peers() {
		return this.nodes.cluster().others().stream().map(HubNode::id).toList();
	}

	/**
	 * Return the ids of the other nodes to which attempts of a task may be granted.
	 */
	List<String> candidates(TaskType type) {
		Cluster cluster = this.nodes.cluster();
		return cluster.view()
			.targets()
			.stream()
			.filter((node) -> !cluster.isHere(node) && cluster.knows(node, type.typeName()))
			.map(HubNode::id)
			.toList();
	}

	/**
	 * Return whether this node accepts grants of a queue from the given member.
	 */
	boolean acceptsGrants(String queue, String member) {
		ProcessRecord record = this.registry.get(queue);
		return record != null && member.equals(member(record.node())) && this.nodes.cluster().acceptsProcessesHere();
	}

	@Nullable String member(String node) {
		return this.nodes.cluster().member(node);
	}
}
