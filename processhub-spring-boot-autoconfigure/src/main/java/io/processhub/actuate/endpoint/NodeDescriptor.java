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
 * A node of a hub.
 *
 * @param id the identity of the node, another one after each start
 * @param name the readable name of the node
 * @param processes how many instances of processes are assigned to it
 * @param takesProcesses whether processes are placed on it: not while it is drained,
 * joins or leaves
 * @param zone its zone, or {@code null} if it has none
 * @param labels its labels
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
