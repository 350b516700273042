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
import io.processhub.engine.view.ListedMembers;
import io.processhub.engine.view.Nodes;

/**
 * The nodes that have replied to a {@code PREPARE} command or a synchronization request,
 * with their reports. A responder is called <em>informed</em> if it has copied the holder
 * sets of the cluster since it started.
 *
 * @param reports the reports by node id
 * @param listed the member list at the time of the request
 */
record Responders(Map<String, RosterReport> reports, ListedMembers listed) {

	Set<String> ids() {
		return this.reports.keySet();
	}

	/**
	 * Return whether the responders together are certain to know every holder set that a
	 * quorum has accepted.
	 * <p>
	 * The responders must be a quorum, but that is not enough: the only node that they
	 * share with an earlier quorum may have restarted and forgotten its holder sets. A
	 * responder is <em>informed</em> if it has fetched the holder sets since it started.
	 * One of the following must also hold:
	 * <ul>
	 * <li>An informed responder has lost no node since it fetched the holder sets, and
	 * all nodes in its view have replied. No quorum can then have worked without it.</li>
	 * <li>Every node that may still be running has replied.</li>
	 * <li>The informed responders are a quorum by themselves.</li>
	 * <li>The informed responders {@linkplain #continueLastViews continue their last
	 * views}.</li>
	 * <li>There is an informed responder, and all nodes other than the informed
	 * responders are too few to have been a quorum.</li>
	 * </ul>
	 * The last three conditions assume that any two quorums overlap, so they do not apply
	 * if {@linkplain #mayFaceASecondQuorum a second quorum may exist}.
	 * <p>
	 * Under a member list, all members must have replied, and one of them must be in
	 * sync.
	 */
	boolean knowAllHolderSets(Nodes nodes) {
		if (this.listed.isInEffect()) {
			return includeAllMembers() && this.reports.values()
				.stream()
				.anyMatch((report) -> hasSameList(report) && report.stamp().inSync());
		}
		if (!nodes.isQuorum(ids()) || !this.reports.values().stream().allMatch(this::hasSameList)) {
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
		return !informed.isEmpty() && !mayFaceASecondQuorum(nodes)
				&& (nodes.isQuorum(informed) || continueLastViews(nodes, informed)
						|| !nodes.isQuorumOf(others(nodes, informed), informed.size(), nodes.largestSize()));
	}

	/**
	 * Return whether the informed responders are a majority of their last views, and are
	 * so many that any other side has treated them as {@linkplain #mayFaceASecondQuorum a
	 * possible second quorum}. That side has then needed one of the responders for its
	 * own majority.
	 * <p>
	 * A dynamic quorum needs this rule because each joining node raises the number of
	 * required nodes, but cannot become informed while the others are blocked.
	 */
	private boolean continueLastViews(Nodes nodes, Set<String> informed) {
		return informed.size() > 1 && confirmMajority()
				&& informed.stream().map(this.reports::get).allMatch((report) -> report.isMajorityAtSync(informed))
				&& nodes.isQuorumOf(informed.stream().map(nodes::node).toList(), 0, nodes.largestSize());
	}

	private boolean confirmMajority() {
		return this.reports.values().stream().allMatch((report) -> report.confirmsMajority(ids()));
	}

	private boolean includeAllMembers() {
		return this.listed.isQuorum(this.reports.entrySet()
			.stream()
			.filter((responder) -> hasSameList(responder.getValue()))
			.map(Map.Entry::getKey)
			.collect(Collectors.toSet()));
	}

	private boolean hasSameList(RosterReport report) {
		return report.stamp().version() == this.listed.version();
	}

	/**
	 * Return whether every later quorum will know a holder set. Under a member list, all
	 * members must have accepted the set under the list of their promises, and must see
	 * its holders.
	 * @param responses the responses to {@code PUBLISH}, by node id
	 */
	boolean isPublished(HolderSet set, Map<String, RegisterChannels.Response> responses, Nodes nodes) {
		if (this.listed.isInEffect()) {
			return this.listed.required()
				.stream()
				.map(responses::get)
				.allMatch((response) -> response != null && response.report() != null && hasSameList(response.report())
						&& response.report().present().containsAll(set.holders()));
		}
		return set.holders()
			.stream()
			.map((holder) -> countableAcceptors(holder, responses))
			.distinct()
			.allMatch((acceptors) -> nodes.isQuorum(acceptors) && !mayBeBypassed(acceptors, nodes));
	}

	/**
	 * Return whether the nodes that have not replied may be working as a second quorum,
	 * on the other side of a network partition. Two disjoint quorums are possible if
	 * nodes have joined during the partition, or if a dynamic quorum has stopped counting
	 * lost nodes.
	 * <p>
	 * As in dynamic voting, the responders may continue anyway if they are a majority of
	 * the last view in which they synchronized their holder sets. They must also be a
	 * majority of each later view in which another node may have completed a
	 * synchronization, because nodes do not complete it at the same time.
	 * <p>
	 * Without these majorities, this method checks whether the other side is large enough
	 * for a quorum. It assumes that the other side counts no lost nodes, because that
	 * side may have forgotten them.
	 */
	private boolean mayFaceASecondQuorum(Nodes nodes) {
		if (confirmMajority()) {
			return false;
		}
		List<HubNode> side = otherSide(nodes);
		// Use the cluster size from the last synchronization of the holder sets to decide
		// whether the other side of the partition has a quorum. That side may not know of
		// the nodes that have joined this side since
		int largest = this.reports.values().stream().mapToInt(RosterReport::largestAtSync).max().orElse(0);
		// Never treat a single absent node as a second quorum. If one node suffices for a
		// quorum, every crash would otherwise block the failover
		return side.size() > 1 && nodes.isQuorumOf(side, 0, largest);
	}

	/**
	 * Return the nodes that may have formed the other side of a network partition. These
	 * are:
	 * <ul>
	 * <li>the nodes that may be running but have not replied, and</li>
	 * <li>the nodes that have {@linkplain RosterReport#terminatedSinceSync() terminated},
	 * because they may have helped that side to write state before their termination.
	 * Such a node is left out if it has since fetched the holder sets and replied.</li>
	 * </ul>
	 * @return the nodes, or none if every node that may be running has replied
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
			for (HubNode node : report.terminatedSinceSync()) {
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
	 * Return the responders that may become holders, because a quorum has them in its
	 * view. If such a holder becomes unreachable, every later quorum reports it as
	 * missing and waits for it. A holder that no node of that quorum has seen would be
	 * considered to have lost its memory.
	 */
	List<String> knownToAQuorum(Nodes nodes) {
		return ids().stream().filter((candidate) -> {
			List<String> observers = this.reports.entrySet()
				.stream()
				.filter((responder) -> responder.getValue().present().contains(candidate))
				.map(Map.Entry::getKey)
				.toList();
			return observers.size() == this.reports.size() || nodes.isQuorum(Set.copyOf(observers));
		}).toList();
	}

	/**
	 * Return the nodes whose acceptance of a holder set counts towards its quorum. A node
	 * does not count if it knows of a node that has joined since these responders made
	 * their promises. The new node may be a restarted one, which has forgotten a higher
	 * promise or its own acceptance of the set, and which may have synchronized with the
	 * accepting node before the set arrived there.
	 * <p>
	 * A node also does not count for a holder that it does not know, because it would not
	 * report that holder as missing later.
	 * @param holder the id of a holder in the set
	 * @param responses the responses to {@code PUBLISH}, by node id
	 */
	Set<String> countableAcceptors(String holder, Map<String, RegisterChannels.Response> responses) {
		Set<String> known = this.reports.values()
			.stream()
			.flatMap(RosterReport::knownNodes)
			.collect(Collectors.toSet());
		Set<String> acceptors = new HashSet<>();
		responses.forEach((node, response) -> {
			RosterReport report = response.report();
			if (report != null && hasSameList(report) && report.knownNodes().allMatch(known::contains)
					&& report.knownNodes().anyMatch(holder::equals)) {
				acceptors.add(node);
			}
		});
		return acceptors;
	}

	/**
	 * Return whether a newly published holder set could be missed by a second quorum, on
	 * the other side of a network partition. That quorum would contain none of the
	 * acceptors, and would continue without knowing the set.
	 * @param acceptors the ids of the nodes that have accepted the holder set
	 */
	boolean mayBeBypassed(Set<String> acceptors, Nodes nodes) {
		Map<String, RosterReport> accepted = new LinkedHashMap<>(this.reports);
		return accepted.keySet().retainAll(acceptors)
				&& new Responders(accepted, this.listed).mayFaceASecondQuorum(nodes);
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
	 * Return all known nodes except the responders that have fetched the holder sets
	 * since they started ({@code informed}). The other responders are included, because
	 * each may have been part of an earlier quorum before it restarted.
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
	 * Return whether a retry would not help: all nodes in the view have replied, and the
	 * only nodes left to ask are unreachable.
	 */
	boolean isBlocked() {
		return (this.listed.isInEffect() ? includeAllMembers() : unresponsive().isEmpty()) && !awaited().isEmpty();
	}

	/**
	 * Return the nodes that {@linkplain #isBlocked() blocked} responders wait for.
	 */
	List<HubNode> awaited() {
		return this.listed.isInEffect() ? this.listed.awaited() : missing();
	}

}
