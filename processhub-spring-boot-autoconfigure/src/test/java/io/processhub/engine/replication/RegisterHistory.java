/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Starts and calls the instances of a {@link RegisterExploration}, and checks each result
 * against the earlier ones. {@link RegisterSimulationTests} lists the invariants.
 */
final class RegisterHistory {

	final List<String> violations = new ArrayList<>();

	int acknowledgements;

	int takeovers;

	/**
	 * The size of the shortest member list so far, which limits the number of copies.
	 */
	int fewestMembers;

	private final RegisterCluster cluster;

	private final int size;

	private final List<ListInstance> instances = new ArrayList<>();

	/**
	 * The number of {@link #instances} that had started before a successful acquisition
	 * began.
	 */
	private int superseded;

	private String acknowledged = "";

	private int values;

	RegisterHistory(RegisterCluster cluster, int size) {
		this.cluster = cluster;
		this.size = size;
		this.fewestMembers = cluster.quorum.usesMemberList() ? cluster.members().size() : size;
	}

	CompletableFuture<Void> activate(RegisterNode node) {
		String before = this.acknowledged;
		int earlier = this.instances.size();
		return node.activate().thenAccept((instance) -> {
			check(instance.state.startsWith(before), "D9: %s has started with [%s] after [%s] was acknowledged", node,
					instance.state, before);
			// The only member of a list sends its holder set to no other node
			if (!this.cluster.quorum.usesMemberList()) {
				checkHolderSet(node);
			}
			if (earlier > 0 && this.instances.get(earlier - 1).node != node) {
				this.takeovers++;
			}
			this.superseded = Math.max(this.superseded, earlier);
			this.instances.add(instance);
		});
	}

	CompletableFuture<Void> call(ListInstance instance, boolean changing) {
		String before = this.acknowledged;
		boolean stale = this.instances.indexOf(instance) < this.superseded;
		CompletableFuture<Void> reply = changing ? instance.append(++this.values + " ") : instance.confirm();
		String state = instance.state;
		return reply.thenRun(() -> {
			check(!stale, "D2: %s has served a call that arrived after a newer instance had started", instance.node);
			check(state.startsWith(before)
					&& (state.startsWith(this.acknowledged) || this.acknowledged.startsWith(state)),
					"D8: %s has replied with [%s] after [%s] was acknowledged", instance.node, state,
					this.acknowledged);
			long copies = this.cluster.started.stream()
				.map((node) -> node.register().copy())
				.filter((copy) -> copy != null && ListInstance.text(copy.state()).startsWith(state))
				.count();
			check(copies >= Math.min(this.cluster.backupCount + 1, this.fewestMembers),
					"D9: %s has replied with [%s], which has %d copies", instance.node, state, copies);
			if (state.length() > this.acknowledged.length()) {
				this.acknowledged = state;
			}
			this.acknowledgements++;
		});
	}

	/**
	 * Check that the holder set of a new instance has reached its holders and a majority.
	 * A node that has crashed counts with its last register.
	 */
	private void checkHolderSet(RegisterNode owner) {
		HolderSet set = owner.published;
		List<RegisterNode> holders = set.holders().stream().map(this.cluster::node).toList();
		List<RegisterNode> aware = this.cluster.started.stream()
			.filter((node) -> node.register().term() >= set.term())
			.toList();
		check(aware.containsAll(holders) && 2 * aware.size() > this.size,
				"D9: %s has started although only %s know its holders %s", owner, aware, holders);
	}

	void check(boolean condition, String message, Object... arguments) {
		if (!condition) {
			this.violations.add(message.formatted(arguments) + " at " + this.cluster.millis() + " ms");
		}
	}

}
