/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.util.List;

import org.apache.commons.logging.Log;

import io.processhub.HubNode;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.EscapingLog;

/**
 * Describes the conditions of {@code store-quorum} that an operator should know about.
 */
final class MemberListWarnings {

	private static final Log logger = EscapingLog.of(MemberListWarnings.class);

	private final String hub;

	private final Nodes nodes;

	private volatile List<String> logged = List.of();

	private volatile boolean hadBackups;

	MemberListWarnings(HubContext context, Nodes nodes) {
		this.hub = context.hubId();
		this.nodes = nodes;
	}

	/**
	 * Log the warnings that have appeared since the last call.
	 */
	void log() {
		List<String> current = current();
		String failure = this.nodes.cluster().quorum() ? null : this.nodes.memberList().storeFailure();
		current.stream()
			.filter((warning) -> !this.logged.contains(warning))
			.forEach((warning) -> logger.warn((failure != null) ? warning + ". Cause: " + failure : warning));
		this.logged = current;
	}

	/**
	 * Warn if this node has formed a new cluster although the previous members did not
	 * shut down, so that they may still hold replicated state.
	 */
	void listChanged(MemberListView before, MemberList next) {
		boolean founded = next.generation() > before.list().generation() && next.inSync().contains(before.node());
		if (founded && !before.adopting() && !before.missing().isEmpty()
				&& this.nodes.cluster().replication().isUsed()) {
			logger.warn(("Hub '%s' has formed a new cluster on %s, because the members %s are unreachable and their "
					+ "heartbeats in the database have stopped. CLUSTER processes start without the state that those "
					+ "members held. Use durable = STORE for state that must survive the loss of all members")
				.formatted(this.hub, before.node().name(), names(before.missing())));
		}
	}

	List<String> current() {
		Cluster cluster = this.nodes.cluster();
		MemberListView view = this.nodes.memberList().view();
		this.hadBackups |= view.required().size() > 1 && view.hasAllMembers();
		if (view.adopting()) {
			return List
				.of("The strategy 'store-quorum' of hub '%s' takes effect once all nodes have it".formatted(this.hub));
		}
		if (cluster.undecided() || view.hasLeft(view.node())) {
			return List.of();
		}
		if (!cluster.quorum()) {
			return List.of(describeMissingQuorum(view));
		}
		if (cluster.replication().offered().isEmpty()) {
			return List.of();
		}
		if (!view.list().awaited().isEmpty()) {
			return List
				.of(("The CLUSTER processes of hub '%s' are waiting, because only the nodes %s have their newest "
						+ "state. If these nodes are gone permanently, reset the quorum")
					.formatted(this.hub, names(view.list().awaited())));
		}
		if (this.hadBackups && view.reachable().size() == 1 && cluster.acceptsProcessesHere()) {
			return List.of(("Hub '%s' continues on one node, so the state of its CLUSTER processes has only one copy "
					+ "until another node joins")
				.formatted(this.hub));
		}
		return List.of();
	}

	private String describeMissingQuorum(MemberListView view) {
		if (view.refused() && view.hasAllMembers()) {
			return ("Hub '%s' has no quorum on %s, because its messages do not reach all of the members %s. Check the "
					+ "network between the nodes")
				.formatted(this.hub, view.node().name(), names(view.required()));
		}
		if (view.hasAllMembers() && view.missingCandidates() > 0) {
			return ("Hub '%s' has no quorum on %s, which cannot reach a node that was being added to the member list. "
					+ "The node continues when it reaches the database or that node")
				.formatted(this.hub, view.node().name());
		}
		String members = view.missing().isEmpty() ? "has yet to check the member list"
				: "cannot reach the members " + names(view.missing());
		String remedy = (this.nodes.memberList().storeFailure() != null)
				? "The node cannot reach the database either, which decides which side continues"
				: "The node continues when it reaches all members, or when their heartbeats in the database have stopped. "
						+ "Check the network between the nodes, and that all nodes on this database are in one cluster";
		return "Hub '%s' has no quorum on %s, which %s. %s".formatted(this.hub, view.node().name(), members, remedy);
	}

	private static List<String> names(List<HubNode> nodes) {
		return nodes.stream().map(HubNode::name).toList();
	}

}
