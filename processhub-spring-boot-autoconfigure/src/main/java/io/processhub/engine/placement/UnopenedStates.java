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
 * Remembers which nodes cannot read the states of which processes of this node, so that
 * these do not move there, and which processes wait because no node can.
 *
 * @since 0.1.0
 */
public final class UnopenedStates {

	private final HubContext context;

	private final Registry registry;

	/**
	 * Why nodes cannot read the state of a process, by process id and node id.
	 */
	private final Map<String, Map<String, String>> reasons = new ConcurrentHashMap<>();

	/**
	 * Why processes wait that are assigned to this node but that no node can continue.
	 */
	private final Map<String, String> waiting = new ConcurrentHashMap<>();

	public UnopenedStates(HubContext context, Registry registry) {
		this.context = context;
		this.registry = registry;
	}

	public boolean areNone() {
		return this.reasons.isEmpty();
	}

	/**
	 * Return why some node cannot read the state of a process.
	 * @param process the process id
	 * @return the reason of one of the nodes, or {@code null} if none has refused it
	 */
	public @Nullable String reason(String process) {
		return this.reasons.getOrDefault(process, Map.of()).values().stream().findFirst().orElse(null);
	}

	/**
	 * Return why a node cannot read states, by process id.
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
	 * Return why a process that is assigned to this node waits for a node that can read
	 * its state.
	 * @param process the process id
	 * @return the reason, or {@code null} if it does not wait
	 */
	public @Nullable String whyWaiting(String process) {
		return this.waiting.get(process);
	}

	/**
	 * Let a process wait until a node joins that can read its state.
	 * @param process the process id
	 * @param reason why this node cannot
	 * @return whether it did not wait before
	 */
	public boolean await(String process, String reason) {
		return this.waiting.put(process, reason) == null;
	}

	/**
	 * Note that this node has read the state of a process.
	 * @param process the process id
	 */
	public void opened(String process) {
		this.waiting.remove(process);
	}

	public void refuse(String node, Map<String, String> refused) {
		refused.forEach((process, reason) -> this.reasons.computeIfAbsent(process, (id) -> new ConcurrentHashMap<>())
			.put(node, reason));
	}

	/**
	 * Forget the processes that belong to other nodes now.
	 */
	public void forgetGone() {
		String local = this.context.node().id();
		this.reasons.keySet().removeIf((process) -> this.registry.on(local, process) == null);
		this.waiting.keySet().removeIf((process) -> this.registry.on(local, process) == null);
	}

	/**
	 * Forget all refusals, so that all nodes may try again.
	 */
	public void forget() {
		this.reasons.clear();
	}

	/**
	 * Return the next best of the other nodes for an instance of a process. Only the
	 * first one may take the place of another.
	 * @param cluster the cluster
	 * @param here the record of the instance
	 * @return the first by placement that has not refused it, or {@code null} if all have
	 */
	public @Nullable HubNode alternative(Cluster cluster, ProcessRecord here) {
		String process = here.process();
		return cluster.target(here.spec().withId(process), (node) -> !cluster.isHere(node)
				&& !isRefusedBy(node, process) && (here.number() == 0 || this.registry.on(node.id(), process) == null));
	}

}
