/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.directory.Slots;
import io.processhub.engine.view.Cluster;

/**
 * Chooses the nodes that hold the state of a process.
 *
 * @param backupCount the number of holders besides the first
 */
record HolderSelector(int backupCount) {

	/**
	 * Return how many holders a state must have.
	 */
	int required(Cluster cluster) {
		return Math.min(this.backupCount + 1, cluster.view().nodes().size());
	}

	/**
	 * Choose the holders of a process. Nodes that accept new processes are preferred,
	 * then nodes in a zone that has no holder yet, then the current holders. Ties are
	 * broken by a hash of the process id and the node, which spreads the copies evenly.
	 * @param candidates the ids of the nodes to choose from
	 * @param owner the node that runs the process and must be the first holder, or
	 * {@code null} if the process does not run
	 * @param current the current holders
	 * @return the holders; fewer than required if there are too few candidates
	 */
	List<String> select(Cluster cluster, String id, Collection<String> candidates, @Nullable String owner,
			List<String> current) {
		Set<String> targets = new HashSet<>();
		cluster.view().targets().forEach((node) -> targets.add(node.id()));
		Set<String> zones = new HashSet<>();
		Comparator<String> preference = Comparator.<String, Boolean>comparing(targets::contains)
			.thenComparing((node) -> !zones.contains(cluster.topology().zone(node)))
			.thenComparing(current::contains)
			.thenComparingLong((node) -> Slots.digest(id, node.hashCode()));
		List<String> remaining = new ArrayList<>(candidates);
		List<String> holders = new ArrayList<>();
		while (holders.size() < required(cluster) && !remaining.isEmpty()) {
			String next = (owner != null && holders.isEmpty()) ? owner : Collections.max(remaining, preference);
			remaining.remove(next);
			holders.add(next);
			zones.add(cluster.topology().zone(next));
		}
		return List.copyOf(holders);
	}

	/**
	 * Return whether all of the given holders are present and {@link #select} would not
	 * replace any of them with a better node or add one.
	 * @param running whether the first holder runs the process
	 */
	boolean isOptimal(Cluster cluster, List<String> holders, boolean running) {
		List<String> nodes = cluster.view().nodes().stream().map(HubNode::id).toList();
		if (!nodes.containsAll(holders)) {
			return false;
		}
		return holders.containsAll(select(cluster, "", nodes, running ? holders.get(0) : null, holders));
	}

}
