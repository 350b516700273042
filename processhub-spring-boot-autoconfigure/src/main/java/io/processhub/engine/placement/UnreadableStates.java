/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.placement;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Cluster;
import io.processhub.registry.Registry;

/**
 * Tracks which nodes cannot read the state of which local processes, so that these
 * processes are not migrated there. Also tracks the processes that are waiting because no
 * node can read their state.
 */
public final class UnreadableStates {

	private final HubContext context;

	private final Registry registry;

	/**
	 * Why nodes cannot read the state of a process, by process id and node id.
	 */
	private final Map<String, Map<String, String>> reasons = new ConcurrentHashMap<>();

	/**
	 * The processes that are assigned to this node but whose state no node can read, with
	 * the reason, by process id.
	 */
	private final Map<String, String> waiting = new ConcurrentHashMap<>();

	public UnreadableStates(HubContext context, Registry registry) {
		this.context = context;
		this.registry = registry;
	}

	public boolean hasNoRefusals() {
		return this.reasons.isEmpty();
	}

	/**
	 * Return why a node cannot read the state of a process.
	 * @return the reason reported by any one node, or {@code null} if no node has
	 * rejected the state
	 */
	public @Nullable String reason(String process) {
		return this.reasons.getOrDefault(process, Map.of()).values().stream().findFirst().orElse(null);
	}

	/**
	 * Return the processes whose state a node cannot read, with the reason, by process
	 * id.
	 */
	Map<String, String> refusedBy(HubNode node) {
		Map<String, String> refused = new HashMap<>();
		this.reasons.forEach((process, byNode) -> {
			String reason = byNode.get(node.id());
			if (reason != null) {
				refused.put(process, reason);
			}
		});
		return refused;
	}

	Map<String, String> waiting() {
		return Collections.unmodifiableMap(this.waiting);
	}

	public boolean isRefusedBy(HubNode node, String process) {
		return this.reasons.getOrDefault(process, Map.of()).containsKey(node.id());
	}

	/**
	 * Return why a process that is assigned to this node is waiting for a node that can
	 * read its state, or {@code null} if it is not waiting.
	 */
	public @Nullable String whyWaiting(String process) {
		return this.waiting.get(process);
	}

	/**
	 * Mark a process as waiting until a node joins that can read its state.
	 * @param reason why this node cannot read the state
	 * @return {@code true} if the process was not already waiting
	 */
	public boolean markWaiting(String process, String reason) {
		return this.waiting.put(process, reason) == null;
	}

	/**
	 * Record that this node has successfully read the state of a process.
	 */
	public void markReadable(String process) {
		this.waiting.remove(process);
	}

	public void refuse(String node, Map<String, String> refused) {
		refused.forEach((process, reason) -> this.reasons.computeIfAbsent(process, (id) -> new ConcurrentHashMap<>())
			.put(node, reason));
	}

	/**
	 * Remove the entries of processes that are no longer assigned to this node.
	 */
	public void removeStale() {
		String local = this.context.node().id();
		this.reasons.keySet().removeIf((process) -> this.registry.on(local, process) == null);
		this.waiting.keySet().removeIf((process) -> this.registry.on(local, process) == null);
	}

	/**
	 * Forget which nodes have failed to read the state of a process, so that migrations
	 * to these nodes are attempted again.
	 */
	public void clearRefusals() {
		this.reasons.clear();
	}

	/**
	 * Return another node for an instance whose preferred node cannot read its state.
	 * Only the first instance (replica 0) may go to a node that already has a replica of
	 * the process.
	 * @param here the record of the instance
	 * @return the first other node in placement order that has not rejected the state, or
	 * {@code null} if there is none
	 */
	public @Nullable HubNode alternative(Cluster cluster, ProcessRecord here) {
		String process = here.process();
		return cluster.target(here.spec().withId(process),
				(node) -> !cluster.isHere(node) && !isRefusedBy(node, process)
						&& (here.replicaNumber() == 0 || this.registry.on(node.id(), process) == null));
	}

}
