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
import io.processhub.supervisor.definition.ProcessType;

/**
 * A snapshot of the hub's cluster as this node sees it.
 *
 * @param view the nodes of the hub, and the targets (the nodes that accept processes)
 * @param placement decides on which nodes processes belong
 * @param replicas how many instances a process has
 * @param quorum whether this node has a quorum and may work
 * @param members the cluster member of each node, by node id
 * @param foreign the nodes that use an incompatible protocol, by node id
 * @param complete whether every member of the cluster is known either to run the hub or
 * not to run it
 * @param silent the number of nodes that are still members but whose heartbeats are
 * overdue, so that they do not count towards the quorum
 * @param types the process types that each target can run, by node id; empty if every
 * node can run exactly the types that are declared on this node
 * @param sharedSettings the settings that are known to be the same on all nodes
 * @param topology the zones and labels of the nodes
 * @param replication the process types whose state the nodes replicate
 * @param undecided whether this node waits for the database to decide on its quorum.
 * Until then, the node keeps the quorum that it had, but takes over no processes
 */
public record Cluster(HubView view, Placement placement, int replicas, boolean quorum, Map<String, String> members,
		Map<String, HubNode> foreign, boolean complete, int silent, Map<String, Set<String>> types,
		SharedSettings sharedSettings, Topology topology, ReplicatedTypes replication, boolean undecided) {

	Cluster with(boolean quorum, int silent) {
		return new Cluster(this.view, this.placement, this.replicas, quorum, this.members, this.foreign, this.complete,
				silent, this.types, this.sharedSettings, this.topology, this.replication, this.undecided);
	}

	Cluster withQuorum(boolean quorum, boolean undecided) {
		return new Cluster(this.view, this.placement, this.replicas, quorum, this.members, this.foreign, this.complete,
				this.silent, this.types, this.sharedSettings, this.topology, this.replication, undecided);
	}

	public Cluster with(Placement placement) {
		return new Cluster(this.view, placement, this.replicas, this.quorum, this.members, this.foreign, this.complete,
				this.silent, this.types, this.sharedSettings, this.topology, this.replication, this.undecided);
	}

	/**
	 * Return the node on which a process belongs, which is the first node in placement
	 * order that can run it. A node that cannot reach the store of the process is chosen
	 * only if there is no alternative.
	 * @return the node, or {@code null} if no node can run the process
	 */
	public @Nullable HubNode target(StoredSpec spec) {
		HubNode target = null;
		for (HubNode node : this.placement.nodes(spec.id(), spec.nodes(), candidateCount(spec))) {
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
	 * Return the nodes on which the instances of a process belong. They are chosen from
	 * the nodes that can run the process, and spread over as many zones as possible.
	 * @param kept nodes that must be part of the result
	 * @return one node per instance, or fewer if there are not enough nodes, in order of
	 * preference
	 */
	public List<HubNode> targets(StoredSpec spec, Collection<HubNode> kept) {
		int all = this.view.targets().size();
		if (this.topology.zones() == all) {
			return Stream.concat(kept.stream(), candidates(spec, candidateCount(spec)).stream())
				.distinct()
				.limit(this.replicas)
				.toList();
		}
		// Start with a few candidates, and request more only if they cover too few zones,
		// because ranking all nodes is slow in a large cluster
		for (int wanted = candidateCount(spec);; wanted *= 4) {
			List<HubNode> targets = this.topology.spread(kept, candidates(spec, wanted), this.replicas);
			if (wanted >= all || this.topology.countZones(targets) >= Math.min(this.replicas, this.topology.zones())) {
				return targets;
			}
		}
	}

	/**
	 * Return the node on which a process belongs, considering only the nodes that match a
	 * filter.
	 * @return the first matching node that can run the process, or {@code null} if there
	 * is none
	 */
	public @Nullable HubNode target(StoredSpec spec, Predicate<HubNode> some) {
		return candidates(spec, this.view.targets().size()).stream().filter(some).findFirst().orElse(null);
	}

	/**
	 * Return how many candidate nodes to request from the placement. One per instance is
	 * enough if every node can run the process. Otherwise all nodes that accept processes
	 * are requested, because some candidates may be filtered out.
	 */
	private int candidateCount(StoredSpec spec) {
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
	 * Return whether a node has the type of a process and the labels that the process
	 * requires. Nodes can have different types during a rolling deployment.
	 */
	public boolean mayRun(HubNode node, StoredSpec spec) {
		return knows(node, spec.type()) && (spec.places().isEmpty() || this.topology.of(node).has(spec.labels()));
	}

	/**
	 * Return whether this node has all labels that a process requires.
	 */
	public boolean fitsHere(StoredSpec spec) {
		return this.topology.of(this.view.local()).has(labels(spec));
	}

	/**
	 * Return the labels that a process requires, including those of its type.
	 */
	public List<String> labels(StoredSpec spec) {
		return this.topology.labels(spec.type(), spec.labels());
	}

	/**
	 * Return whether no node that accepts processes has all the given labels. Always
	 * {@code false} for an empty list.
	 */
	public boolean lacks(List<String> labels) {
		return !labels.isEmpty()
				&& this.view.targets().stream().noneMatch((node) -> this.topology.of(node).has(labels));
	}

	/**
	 * Describe the node that a process is waiting for, for display to users.
	 * @return the names of the nodes that the process is bound to, or else a description
	 * of the labels that it requires
	 */
	public String describeRequiredNode(StoredSpec spec) {
		return spec.nodes().isEmpty() ? Labels.describe(labels(spec)) : String.join(", ", spec.nodes());
	}

	/**
	 * Explain to users that a suitable node is present but accepts no processes.
	 * @param names the names of the suitable nodes, or an empty list for any name
	 * @param labels the labels that a suitable node has
	 * @return the explanation, or an empty optional if there is no such node
	 */
	public Optional<String> describeInactive(List<String> names, List<String> labels) {
		return this.view.nodes()
			.stream()
			.filter((node) -> !this.view.targets().contains(node) && this.topology.of(node).has(labels))
			.map(HubNode::name)
			.filter((name) -> names.isEmpty() || names.contains(name))
			.findFirst()
			.map(("Node %s accepts no processes: it is drained, starting or shutting down, or has other placement "
					+ "settings. If it is drained, undrain it")::formatted);
	}

	public boolean knows(HubNode node, String type) {
		return this.types.isEmpty() || this.types.getOrDefault(node.id(), Set.of()).contains(type);
	}

	/**
	 * Return whether all nodes that have a process type are known to persist its
	 * processes in the store.
	 */
	public boolean stores(String type) {
		return this.sharedSettings.stores(type);
	}

	/**
	 * Return whether all nodes that have a process type are known to passivate its idle
	 * processes, and to use the same on-demand id pattern to activate them.
	 */
	public boolean passivates(String type) {
		return this.sharedSettings.passivates(type);
	}

	/**
	 * Return whether a process is waiting for a node, because its own node is gone and no
	 * present node has the name or the labels that it requires.
	 */
	public boolean isWaiting(ProcessRecord record) {
		StoredSpec spec = record.spec();
		return member(record.node()) == null && (!spec.places().isEmpty() || !labels(spec).isEmpty())
				&& target(spec) == null;
	}

	/**
	 * Return whether a process is bound to specific nodes and all of them are known to be
	 * absent.
	 */
	public boolean isAbsent(StoredSpec spec) {
		return !spec.nodes().isEmpty() && this.complete
				&& this.view.nodes().stream().noneMatch((node) -> spec.nodes().contains(node.name()));
	}

	/**
	 * Return the cluster member of a node, or {@code null} if the node is not present.
	 */
	public @Nullable String member(String nodeId) {
		return this.members.get(nodeId);
	}

	/**
	 * Return the members of this snapshot that no longer host their node in a later
	 * snapshot, because the node has departed or now runs on a different member.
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
	 * Return whether a node is present but uses an incompatible protocol.
	 */
	public boolean isForeign(String nodeId) {
		return this.foreign.containsKey(nodeId);
	}

	/**
	 * Find the first node with the given id or name.
	 */
	public static Optional<HubNode> find(List<HubNode> nodes, String node) {
		return nodes.stream().filter((each) -> each.id().equals(node) || each.name().equals(node)).findFirst();
	}

	/**
	 * Return whether this node accepts processes.
	 */
	public boolean acceptsProcessesHere() {
		return this.view.targets().contains(this.view.local());
	}

	public boolean isHere(HubNode node) {
		return this.view.local().equals(node);
	}

	/**
	 * Return whether this node is the first one that accepts processes, has one of the
	 * given types, and can reach the store.
	 */
	public boolean isFirstWithStoreOf(Collection<String> types) {
		return this.view.targets()
			.stream()
			.filter((node) -> types.stream()
				.anyMatch((type) -> knows(node, type) && !this.topology.lacksStore(node, type)))
			.findFirst()
			.filter(this::isHere)
			.isPresent();
	}

	/**
	 * Return the id of the node that runs on a member, or {@code null} if there is none.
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
	 * Return whether this node persists a process type in the store while another node
	 * that has the type is not known to do so. In that case, the state must also be
	 * copied to the directory, where the other node can read it.
	 */
	public boolean isPartlyStored(ProcessType type) {
		return type.isStored() && !stores(type.name());
	}

}
