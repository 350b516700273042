/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessHubOperations;

/**
 * Description of a node of a hub.
 *
 * @param id the id of the node, which changes with each start
 * @param name the readable name of the node
 * @param processes the number of process instances that are assigned to the node
 * @param takesProcesses whether processes can be placed on the node, which is not the
 * case while it is drained, joining or leaving
 * @param zone the zone of the node, or {@code null} if it has none
 * @param labels the labels of the node
 * @since 0.1.0
 */
public record NodeDescriptor(String id, String name, int processes, boolean takesProcesses, @Nullable String zone,
		Map<String, String> labels) {

	static List<NodeDescriptor> allOf(ProcessHubOperations hub) {
		return hub.nodes()
			.stream()
			.map((node) -> new NodeDescriptor(node.id(), node.name(), hub.size(node), hub.takesProcesses(node),
					hub.zone(node).orElse(null), new TreeMap<>(hub.labels(node))))
			.toList();
	}

}
