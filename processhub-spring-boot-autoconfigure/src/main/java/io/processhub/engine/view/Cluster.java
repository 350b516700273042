/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.directory.Labels;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.StoredSpec;
import io.processhub.strategy.DistributionStrategy.Placement;
import io.processhub.strategy.HubView;
import io.processhub.supervisor.ProcessType;

/**
 * A snapshot of the hub's cluster as this node sees it.
 *
 * @param view the view
 * @param placement decides which nodes processes belong on
 * @param replicas how many instances a process has
 * @param quorum whether this side of the cluster may work
 * @param members the member of each node, by node id
 * @param foreign the nodes that use another message format, by node id
 * @param complete whether every member of the cluster has said whether it takes part in
 * the hub
 * @param silent the number of nodes that are still members but have not been heard from
 * lately, so that they do not count towards the quorum
 * @param types the process types that each target may run, by node id; empty if all may
 * run the same as this one knows
 * @param protocol the highest protocol version that all nodes speak
 * @param agreement the settings that are known to be the same on all nodes
 * @param topology the zones and labels of the nodes
 * @param replication the process types whose state the nodes replicate
 * @since 0.1.0
 */
public record Cluster(HubView view, Placement placement, int replicas, boolean quorum, Map<String, String> members,
		Map<String, HubNode> foreign, boolean complete, int silent, Map<String, Set<String>> types, int protocol,
		Agreement agreement, Topology topology, ReplicatedTypes replication) {

	Cluster with(boolean quorum, int silent) {
		return new Cluster(this.view, this.placement, this.replicas, quorum, this.members, this.foreign, this.complete,
				silent, this.types, this.protocol, this.agreement, this.topology, this.replication);
	}

	/**
	 * Return a copy with another placement.
	 * @param placement decides which nodes processes belong on
	 * @return the copy
	 */
	public Cluster with(Placement placement) {
		return new Cluster(this.view, placement, this.replicas, this.quorum, this.members, this.foreign, this.complete,
				this.silent, this.types, this.protocol, this.agreement, this.topology, this.replication);
	}

	/**
	 * Return the node that a process belongs on: the first that may run it. A node that
	 * cannot reach the store of the process is chosen only if there is no other.
	 * @param spec the process
	 * @return the node, or {@code null} if no node can run it
	 */
	public @Nullable HubNode target(StoredSpec spec) {
		HubNode target = null;
		for (HubNode node : this.placement.nodes(spec.id(), spec.nodes(), wanted(spec))) {
			if (mayRun(node, spec) && !this.topology.lacksStore(node, spec.type())) {
				target = node;
				break;
			}
			if (target == null && mayRun(node, spec)) {
				target = node;
			}
		}
		if (target != null) {
			this.placement.placed(target);
		}
		return target;
	}

	/**
	 * Return the nodes that the instances of a process belong on, of those that may run
	 * it, in as many zones as possible.
	 * @param spec the process
	 * @param kept nodes that are to be among them
	 * @return as many nodes as there are to be instances, or all there are if they are
	 * fewer, the preferred first
	 */
	public List<HubNode> targets(StoredSpec spec, Collection<HubNode> kept) {
		int all = this.view.targets().size();
		if (this.topology.zones() == all) {
			return Stream.concat(kept.stream(), candidates(spec, wanted(spec)).stream())
				.distinct()
				.limit(this.replicas)
				.toList();
		}
		// To ask for all nodes takes long in a large cluster, and a few will mostly do
		for (int wanted = wanted(spec);; wanted *= 4) {
			List<HubNode> targets = this.topology.spread(kept, candidates(spec, wanted), this.replicas);
			if (wanted >= all || this.topology.countZones(targets) >= Math.min(this.replicas, this.topology.zones())) {
				return targets;
			}
		}
	}

	/**
	 * Return the node that a process belongs on, of some.
	 * @param spec the process
	 * @param some which nodes may have it
	 * @return the first of those that may run it, or {@code null} if there is none
	 */
	public @Nullable HubNode target(StoredSpec spec, Predicate<HubNode> some) {
		return candidates(spec, this.view.targets().size()).stream().filter(some).findFirst().orElse(null);
	}

	/**
	 * Return how many nodes to ask the placement for.
	 */
	private int wanted(StoredSpec spec) {
		return (this.types.isEmpty() && spec.labels().isEmpty() && !this.topology.isAnyWithoutStore()) ? this.replicas
				: Math.max(1, this.view.targets().size());
	}

	private List<HubNode> candidates(StoredSpec spec, int wanted) {
		return this.placement.nodes(spec.id(), spec.nodes(), wanted)
			.stream()
			.filter((node) -> mayRun(node, spec))
			.toList();
	}

	/**
	 * Return whether a node has the type of a process, as not all do while a new version
	 * is rolled out, and the labels that it asks for.
	 */
	public boolean mayRun(HubNode node, StoredSpec spec) {
		return knows(node, spec.type()) && (spec.places().isEmpty() || this.topology.of(node).has(spec.labels()));
	}

	/**
	 * Return whether this node has all labels that a process asks for.
	 */
	public boolean fitsHere(StoredSpec spec) {
		return this.topology.of(this.view.local()).has(labels(spec));
	}

	/**
	 * Return the labels that a process asks for, with those of its type.
	 */
	public List<String> labels(StoredSpec spec) {
		return this.topology.labels(spec.type(), spec.labels());
	}

	/**
	 * Return whether there are labels, and no node that takes processes has them all.
	 */
	public boolean lacks(List<String> labels) {
		return !labels.isEmpty()
				&& this.view.targets().stream().noneMatch((node) -> this.topology.of(node).has(labels));
	}

	/**
	 * Return what a process that waits is waiting for.
	 * @return the names of its nodes, or else words for a node with its labels
	 */
	public String placeOf(StoredSpec spec) {
		return spec.nodes().isEmpty() ? Labels.describe(labels(spec)) : String.join(", ", spec.nodes());
	}

	public boolean knows(HubNode node, String type) {
		return this.types.isEmpty() || this.types.getOrDefault(node.id(), Set.of()).contains(type);
	}

	/**
	 * Return whether all nodes that have a process type are known to store its processes.
	 * @param type the name of the type
	 * @return whether they do
	 */
	public boolean stores(String type) {
		return this.agreement.stores(type);
	}

	/**
	 * Return whether all nodes that have a process type are known to wake the same
	 * processes.
	 * @param type the name of the type
	 * @return whether they do
	 */
	public boolean wakes(String type) {
		return this.agreement.wakes(type);
	}

	/**
	 * Return whether a process may run only on nodes that are not present.
	 * @param record the process
	 * @return whether it waits for one of them
	 */
	public boolean isWaiting(ProcessRecord record) {
		StoredSpec spec = record.spec();
		return member(record.node()) == null && (!spec.places().isEmpty() || !labels(spec).isEmpty())
				&& target(spec) == null;
	}

	/**
	 * Return whether the nodes that were chosen for a process are known to be absent.
	 * @param spec the process
	 * @return whether none of them is; {@code false} if the hub is to choose a node
	 */
	public boolean isAbsent(StoredSpec spec) {
		return !spec.nodes().isEmpty() && this.complete
				&& this.view.nodes().stream().noneMatch((node) -> spec.nodes().contains(node.name()));
	}

	/**
	 * Return the member of a node.
	 * @param nodeId the node id
	 * @return the member, or {@code null} if the node is not there
	 */
	public @Nullable String member(String nodeId) {
		return this.members.get(nodeId);
	}

	/**
	 * Return the members whose nodes are not in a later snapshot, or on other members.
	 */
	public Set<String> membersLeft(Cluster later) {
		Set<String> left = new HashSet<>();
		this.members.forEach((node, member) -> {
			if (!member.equals(later.member(node))) {
				left.add(member);
			}
		});
		return left;
	}

	/**
	 * Return whether a node uses another message format.
	 * @param nodeId the node id
	 * @return whether it is there and does not understand this one
	 */
	public boolean isForeign(String nodeId) {
		return this.foreign.containsKey(nodeId);
	}

	/**
	 * Return the first of some nodes that has an id or a name.
	 * @param nodes the nodes
	 * @param node the id or the name
	 * @return the node, if there is one
	 */
	public static Optional<HubNode> find(List<HubNode> nodes, String node) {
		return nodes.stream().filter((each) -> each.id().equals(node) || each.name().equals(node)).findFirst();
	}

	/**
	 * Return whether this node takes processes.
	 */
	public boolean takesHere() {
		return this.view.targets().contains(this.view.local());
	}

	public boolean isHere(HubNode node) {
		return this.view.local().equals(node);
	}

	/**
	 * Return the node that runs on a member.
	 * @param member the member
	 * @return the id of the node, or {@code null} if the member has none
	 */
	public @Nullable String nodeOn(String member) {
		return this.members.entrySet()
			.stream()
			.filter((entry) -> entry.getValue().equals(member))
			.map(Map.Entry::getKey)
			.findFirst()
			.orElse(null);
	}

	public List<HubNode> others() {
		return this.view.nodes().stream().filter((node) -> !isHere(node)).toList();
	}

	public Map<String, HubNode> nodesById() {
		Map<String, HubNode> nodes = new HashMap<>(this.foreign);
		this.view.nodes().forEach((node) -> nodes.put(node.id(), node));
		return nodes;
	}

	/**
	 * Return whether this node stores a type, while another node that may run its
	 * processes is not known to.
	 * @param type the type
	 * @return whether the directory needs copies of the stored state
	 */
	public boolean isPartlyStored(ProcessType type) {
		return type.isStored() && !stores(type.name());
	}

}
