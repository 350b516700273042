/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.processhub.HubNode;
import io.processhub.engine.view.Nodes;

/**
 * The nodes that have replied to a {@code PREPARE} command or a synchronization request,
 * with their reports. A responder is called <em>informed</em> if it has copied the holder
 * sets of the cluster since it started.
 *
 * @param reports the reports by node id
 */
record Responders(Map<String, RosterReport> reports) {

	Set<String> ids() {
		return this.reports.keySet();
	}

	/**
	 * Return whether the responders are certain to know every holder set that a quorum
	 * has accepted. A quorum is not enough, because its only overlap with the earlier
	 * quorum may be a node that has restarted since. One of the following must hold, too:
	 * <ul>
	 * <li>the informed responders are a quorum by themselves</li>
	 * <li>one responder has been in contact with all others since it was synchronized, so
	 * no quorum can have worked without it</li>
	 * <li>all other nodes together are too few to have been a quorum</li>
	 * <li>every node that could know more has replied or has lost its memory</li>
	 * </ul>
	 * The first and the third condition assume that any two quorums overlap, so they do
	 * not apply if {@linkplain #mayFaceASecondQuorum a second quorum may exist}.
	 */
	boolean knowAllHolderSets(Nodes nodes) {
		if (!nodes.isQuorum(ids())) {
			return false;
		}
		for (RosterReport report : this.reports.values()) {
			if (report.uninterrupted() && ids().containsAll(report.present())) {
				return true;
			}
		}
		if (nodes.cluster().complete() && missing().isEmpty() && unresponsive().isEmpty()) {
			return true;
		}
		Set<String> informed = informed();
		return !informed.isEmpty() && !mayFaceASecondQuorum(nodes) && (nodes.isQuorum(informed)
				|| !nodes.isQuorumOf(others(nodes, informed), informed.size(), nodes.largestSize()));
	}

	/**
	 * Return whether the absent nodes may be working as a second quorum, on the other
	 * side of a network partition. Two quorums need not overlap if nodes have joined
	 * during the partition, or if a dynamic quorum has forgotten lost nodes.
	 * <p>
	 * As in dynamic voting, only the side that has the majority of the last synchronized
	 * view may then continue. Because nodes do not complete a synchronization at the same
	 * time, that side also needs the majority of each later view in which another node
	 * may have completed one. The quorum of the other side is evaluated as if that side
	 * had lost no nodes, because it may have forgotten its losses.
	 */
	private boolean mayFaceASecondQuorum(Nodes nodes) {
		if (this.reports.values().stream().allMatch((report) -> report.confirmsMajority(ids()))) {
			return false;
		}
		List<HubNode> side = otherSide(nodes);
		// Judge the other side's quorum by the cluster size at the last synchronization,
		// because it may not know of the nodes that have joined our side since
		int largest = this.reports.values().stream().mapToInt(RosterReport::largestAtSync).max().orElse(0);
		// Never treat a single absent node as a second quorum. If one node suffices for a
		// quorum, every crash would otherwise block the failover
		return side.size() > 1 && nodes.isQuorumOf(side, 0, largest);
	}

	/**
	 * Return the nodes that may have formed the other side of a network partition. These
	 * are the absent nodes, and also the nodes that have restarted while they were
	 * missing, because the absent nodes may have state that was written together with
	 * them. A restarted node is left out if the node that replaced it is an informed
	 * responder.
	 * @return the nodes, or none if no node is absent
	 */
	private List<HubNode> otherSide(Nodes nodes) {
		List<HubNode> side = new ArrayList<>(absent(nodes));
		if (side.isEmpty()) {
			return side;
		}
		Set<String> names = new HashSet<>();
		side.forEach((node) -> names.add(node.name()));
		informed().forEach((node) -> names.add(nodes.node(node).name()));
		for (RosterReport report : this.reports.values()) {
			for (HubNode node : report.restartedSinceSync()) {
				if (names.add(node.name())) {
					side.add(node);
				}
			}
		}
		return side;
	}

	private Set<String> informed() {
		return this.reports.entrySet()
			.stream()
			.filter((responder) -> responder.getValue().informed())
			.map(Map.Entry::getKey)
			.collect(Collectors.toSet());
	}

	/**
	 * Return whether a second quorum may exist that contains none of the nodes that have
	 * accepted a holder set. Such a quorum would continue without knowing that set.
	 */
	boolean mayBeBypassed(Set<String> acceptors, Nodes nodes) {
		Map<String, RosterReport> accepted = new LinkedHashMap<>(this.reports);
		return accepted.keySet().retainAll(acceptors) && new Responders(accepted).mayFaceASecondQuorum(nodes);
	}

	/**
	 * Return the nodes that may be running, but have not replied. A node that has
	 * restarted is returned only once, although responders may know it under different
	 * ids.
	 */
	private List<HubNode> absent(Nodes nodes) {
		Map<String, List<HubNode>> byName = new HashMap<>();
		for (RosterReport report : this.reports.values()) {
			report.missing()
				.stream()
				.filter((node) -> !ids().contains(node.id()))
				.collect(Collectors.groupingBy(HubNode::name))
				.forEach((name, namesakes) -> byName.merge(name, namesakes,
						BinaryOperator.maxBy(Comparator.comparingInt(List::size))));
		}
		return Stream.concat(byName.values().stream().flatMap(List::stream), unresponsive().stream().map(nodes::node))
			.distinct()
			.toList();
	}

	/**
	 * Return all known nodes except the informed responders. An uninformed responder is
	 * included, because it may be the restart of a node that was part of an earlier
	 * quorum.
	 */
	private List<HubNode> others(Nodes nodes, Set<String> informed) {
		return Stream
			.concat(missing().stream(),
					Stream.concat(ids().stream(), unresponsive().stream())
						.filter((node) -> !informed.contains(node))
						.map(nodes::node))
			.toList();
	}

	/**
	 * Return the ids of the nodes that are in the view of a responder but have not
	 * replied.
	 */
	Set<String> unresponsive() {
		Set<String> unresponsive = new HashSet<>();
		this.reports.values().forEach((report) -> unresponsive.addAll(report.present()));
		unresponsive.removeAll(ids());
		return unresponsive;
	}

	/**
	 * Return the nodes that a responder reports as missing from its view, and that have
	 * not replied.
	 */
	List<HubNode> missing() {
		return this.reports.values()
			.stream()
			.flatMap((report) -> report.missing().stream())
			.filter((node) -> !this.reports.containsKey(node.id()))
			.distinct()
			.toList();
	}

	/**
	 * Return whether asking again would not help, because all present nodes have replied
	 * and others are missing.
	 */
	boolean isBlocked() {
		return unresponsive().isEmpty() && !missing().isEmpty();
	}

}
