/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.processhub.HubNode;
import io.processhub.supervisor.definition.ProcessType;

/**
 * The zones and labels of the nodes in a view, and the labels that the process types of
 * this node require.
 */
public final class Topology {

	private final Map<String, NodeTraits> nodes;

	private final Map<String, ProcessType> types;

	private final long zones;

	private final boolean anyWithoutStore;

	/**
	 * Create a topology.
	 * @param nodes the traits by node id
	 * @param targets the nodes that accept processes
	 * @param types the process types of this node, by name
	 */
	Topology(Map<String, NodeTraits> nodes, List<HubNode> targets, Map<String, ProcessType> types) {
		this.nodes = nodes;
		this.types = types;
		this.zones = countZones(targets);
		this.anyWithoutStore = nodes.values().stream().anyMatch((traits) -> !traits.typesWithoutStore().isEmpty());
	}

	public NodeTraits of(HubNode node) {
		return of(node.id());
	}

	private NodeTraits of(String nodeId) {
		return this.nodes.getOrDefault(nodeId, NodeTraits.NONE);
	}

	/**
	 * Return whether a node cannot reach the store that a process type needs.
	 */
	public boolean lacksStore(HubNode node, String type) {
		return this.anyWithoutStore && of(node).typesWithoutStore().contains(type);
	}

	boolean isAnyWithoutStore() {
		return this.anyWithoutStore;
	}

	boolean hasSameStoreAccess(Map<String, NodeTraits> traits) {
		return traits.entrySet()
			.stream()
			.allMatch((node) -> of(node.getKey()).typesWithoutStore().equals(node.getValue().typesWithoutStore()));
	}

	/**
	 * Return all labels that a process requires.
	 * @param type the name of the process type, whose labels are included
	 * @param own the labels in the spec of the process
	 */
	public List<String> labels(String type, Collection<String> own) {
		ProcessType known = this.types.get(type);
		return (known == null || known.labels().isEmpty()) ? List.copyOf(own)
				: Stream.concat(known.labels().stream(), own.stream()).distinct().toList();
	}

	/**
	 * Return the number of zones that have nodes that accept processes.
	 */
	long zones() {
		return this.zones;
	}

	long countZones(Collection<HubNode> some) {
		return some.stream().map((node) -> zone(node.id())).distinct().count();
	}

	/**
	 * Return the zone of a node. A node without a zone is treated as a zone of its own.
	 */
	public String zone(String nodeId) {
		String zone = of(nodeId).zone();
		return (zone != null) ? zone : nodeId;
	}

	/**
	 * Add candidates to the chosen nodes, preferring candidates from zones that are not
	 * represented yet.
	 * @param candidates the nodes to add from, in order of preference
	 * @param count the total number of nodes to return
	 */
	List<HubNode> spread(Collection<HubNode> chosen, List<HubNode> candidates, int count) {
		Set<HubNode> nodes = new LinkedHashSet<>(chosen);
		Set<String> used = new HashSet<>();
		chosen.forEach((node) -> used.add(zone(node.id())));
		for (HubNode candidate : candidates) {
			if (used.add(zone(candidate.id()))) {
				nodes.add(candidate);
			}
		}
		nodes.addAll(candidates);
		return nodes.stream().limit(count).toList();
	}

}
