/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.placement;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.ProcessRole;
import io.processhub.ProcessState;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.engine.view.Topology;
import io.processhub.registry.Registry;
import io.processhub.strategy.DistributionStrategy;
import io.processhub.strategy.RedundancyStrategy;
import io.processhub.strategy.ReplicationModel;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.definition.Activation;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.Replica;

/**
 * Determines, based on this node's view, where the instances of each process belong and
 * which roles they have.
 */
public final class Replicas {

	private final HubContext context;

	private final Registry registry;

	private final Nodes nodes;

	private final ProcessSupervisor supervisor;

	private final UnreadableStates unreadable;

	private final DistributionStrategy distribution;

	private final RedundancyStrategy redundancy;

	private final Pins pins;

	public Replicas(HubContext context, Registry registry, Nodes nodes, ProcessSupervisor supervisor,
			UnreadableStates unreadable, DistributionStrategy distribution, RedundancyStrategy redundancy, Pins pins) {
		this.context = context;
		this.registry = registry;
		this.nodes = nodes;
		this.supervisor = supervisor;
		this.unreadable = unreadable;
		this.distribution = distribution;
		this.redundancy = redundancy;
		this.pins = pins;
	}

	/**
	 * Return whether redundancy is not in use, which means that no process has or should
	 * have more than one instance.
	 */
	public boolean isSingleInstance(Cluster cluster) {
		return cluster.replicas() == 1 && !this.registry.hasReplicas();
	}

	/**
	 * Return whether every process on this node may run on any other node that has its
	 * type.
	 */
	public boolean areUnbound() {
		return !this.distribution.isGuided() && this.unreadable.hasNoRefusals()
				&& this.nodes.cluster().topology().of(this.context.node()).labels().isEmpty();
	}

	/**
	 * Return whether all instances of a process handle calls (active-active).
	 */
	boolean areAllActive() {
		return this.redundancy.model() == ReplicationModel.ACTIVE_ACTIVE;
	}

	public ProcessRole role(ProcessRecord record) {
		return (record.replicaNumber() == 0 || areAllActive()) ? ProcessRole.ACTIVE : ProcessRole.PASSIVE;
	}

	/**
	 * Create the request that makes the supervisor run an instance.
	 * @param state the serialized state to start from, or {@code null}
	 */
	public Activation activation(ProcessRecord record, ProcessType type, byte @Nullable [] state) {
		ProcessRole role = role(record);
		Replica replica = new Replica(record.replicaNumber(), role, this.redundancy.signal().tells(role));
		return new Activation((record.replicaNumber() == 0) ? record.spec() : record.spec().withId(record.process()),
				type, record.epoch(), record.token(), state, replica, record.restarts());
	}

	/**
	 * Return the node that takes over a process whose first instance was on a departed
	 * node.
	 * @param first the record of the first instance
	 * @return the id of the node, or {@code null} if no node can run the process
	 */
	public @Nullable String successor(Cluster cluster, ProcessRecord first) {
		if (isSingleInstance(cluster)) {
			HubNode target = cluster.target(first.spec());
			return (target != null) ? target.id() : null;
		}
		return plan(cluster, first, false).successor();
	}

	/**
	 * Decide whether an instance on this node stays, migrates or stops.
	 * @param here the record of the instance
	 * @param rebalancing whether to also migrate instances that a sticky strategy would
	 * otherwise leave in place
	 */
	public PlacementDecision decide(Cluster cluster, ProcessRecord here, boolean rebalancing) {
		if (isSingleInstance(cluster)) {
			HubNode target = targetThatCanRead(cluster, here, cluster.target(here.spec()));
			boolean kept = (mayStay(cluster) && !rebalancing) || isPinned(cluster, here);
			boolean stays = target == null || cluster.isHere(target) || (kept && cluster.fitsHere(here.spec()));
			return stays ? PlacementDecision.STAYS : new PlacementDecision(target, false);
		}
		ProcessRecord first = this.registry.get(here.process());
		return (first != null) ? decide(cluster, plan(cluster, first, rebalancing), here) : PlacementDecision.STAYS;
	}

	private PlacementDecision decide(Cluster cluster, ReplicaPlan plan, ProcessRecord here) {
		return new PlacementDecision(targetThatCanRead(cluster, here, plan.moves().get(here.id())),
				here.replicaNumber() > 0 && plan.surplus().contains(here.id()));
	}

	/**
	 * Return the given migration target, unless that node has failed to read the state of
	 * the instance. If it has, return another node if this node is leaving, or
	 * {@code null} if the instance can stay here.
	 */
	private @Nullable HubNode targetThatCanRead(Cluster cluster, ProcessRecord here, @Nullable HubNode target) {
		if (target == null || !this.unreadable.isRefusedBy(target, here.process())) {
			return target;
		}
		boolean leaves = !cluster.acceptsProcessesHere();
		return leaves ? this.unreadable.alternative(cluster, here) : null;
	}

	/**
	 * Return whether this node has pending work for an instance of a process with
	 * replicas. This is the case if:
	 * <ul>
	 * <li>the instance must migrate or stop,</li>
	 * <li>it is replica 0, and other replicas must be added, replaced or dropped, or</li>
	 * <li>it is another replica, and replica 0 has permanently failed.</li>
	 * </ul>
	 * @param here the record of the instance
	 */
	public boolean isUnsettled(Cluster cluster, ProcessRecord here) {
		ProcessRecord first = isSingleInstance(cluster) ? null : this.registry.get(here.process());
		if (first == null) {
			return false;
		}
		ReplicaPlan plan = plan(cluster, first, false);
		boolean lacking = here.replicaNumber() == 0 && !plan.isComplete();
		boolean succeeds = here.replicaNumber() > 0 && first.state() == ProcessState.FAILED;
		return lacking || succeeds || !decide(cluster, plan, here).equals(PlacementDecision.STAYS);
	}

	/**
	 * Return whether running processes may stay on this node although a new placement
	 * would choose another node. This requires a sticky distribution strategy, and that
	 * this node still accepts processes.
	 */
	public boolean mayStay(Cluster cluster) {
		return this.distribution.isSticky() && cluster.acceptsProcessesHere();
	}

	/**
	 * Return whether an instance was manually placed on this node and may stay.
	 */
	private boolean isPinned(Cluster cluster, ProcessRecord here) {
		return here.replicaNumber() == 0 && this.pins.contains(here.id())
				&& here.node().equals(this.context.node().id()) && cluster.acceptsProcessesHere();
	}

	/**
	 * Return whether an instance may migrate to a node. If a process has several
	 * instances, only one of them (chosen by the hash of the process id) may migrate, so
	 * that two instances never migrate to the same node.
	 * @param here the record of the instance on this node
	 */
	public boolean mayMoveTo(Cluster cluster, ProcessRecord here, HubNode node) {
		String id = here.process();
		if (this.pins.contains(id) || !cluster.mayRun(node, here.spec())
				|| cluster.topology().lacksStore(node, here.spec().type()) || this.unreadable.isRefusedBy(node, id)) {
			return false;
		}
		List<ProcessRecord> replicas = this.registry.replicas(id);
		int turn = Math.floorMod(id.hashCode(), replicas.size() + 1);
		int number = (turn == 0) ? 0 : replicas.get(turn - 1).replicaNumber();
		return here.replicaNumber() == number && this.registry.on(node.id(), id) == null
				&& keepsZones(cluster, here, node);
	}

	/**
	 * Return whether a process would still cover at least as many zones after the given
	 * instance has migrated to the given node.
	 */
	private boolean keepsZones(Cluster cluster, ProcessRecord here, HubNode node) {
		Topology topology = cluster.topology();
		Set<String> others = Stream
			.concat(Stream.ofNullable(this.registry.get(here.process())),
					this.registry.replicas(here.process()).stream())
			.filter((other) -> other.replicaNumber() != here.replicaNumber())
			.map((other) -> topology.zone(other.node()))
			.collect(Collectors.toSet());
		return !others.contains(topology.zone(node.id())) || others.contains(topology.zone(here.node()));
	}

	public ReplicaPlan plan(Cluster cluster, ProcessRecord first, boolean rebalancing) {
		List<ProcessRecord> records = new ArrayList<>();
		records.add(first);
		records.addAll(this.registry.replicas(first.id()));
		boolean free = rebalancing && !this.distribution.isGuided() && !isPinned(cluster, first);
		return ReplicaPlan.of(targets(cluster, records, free), records, (node) -> !isGone(cluster, node), free);
	}

	private boolean isGone(Cluster cluster, String node) {
		return cluster.member(node) == null && (cluster.complete() || this.nodes.isDeparted(node));
	}

	private List<HubNode> targets(Cluster cluster, List<ProcessRecord> records, boolean rebalancing) {
		ProcessRecord first = records.get(0);
		if (rebalancing || !(this.distribution.isSticky() || isPinned(cluster, first))) {
			return cluster.targets(first.spec(), List.of());
		}
		Set<HubNode> targets = new LinkedHashSet<>();
		for (ProcessRecord record : records) {
			for (HubNode node : cluster.view().targets()) {
				if (node.id().equals(record.node()) && cluster.mayRun(node, first.spec())) {
					targets.add(node);
				}
			}
		}
		return cluster.targets(first.spec(), targets);
	}

	/**
	 * Return the record of the instance that receives a call which is not addressed to a
	 * specific replica. This is the active instance. If all instances are active, the
	 * local one is preferred, then the first instance, then any reachable replica.
	 * @param first the record of the first instance
	 */
	public ProcessRecord forCall(ProcessRecord first) {
		if (!this.registry.hasReplicas() || !areAllActive()) {
			return first;
		}
		String local = this.context.node().id();
		ProcessRecord here = this.registry.on(local, first.id());
		if (here != null && this.supervisor.contains(first.id())) {
			return here;
		}
		Cluster cluster = this.nodes.cluster();
		if (isReachable(cluster, first)) {
			return first;
		}
		return this.registry.replicas(first.id())
			.stream()
			.filter((replica) -> isReachable(cluster, replica))
			.findFirst()
			.orElse(first);
	}

	private static boolean isReachable(Cluster cluster, ProcessRecord record) {
		return record.state() != ProcessState.FAILED && cluster.member(record.node()) != null;
	}

	/**
	 * The decision whether an instance stays, migrates or stops.
	 *
	 * @param destination the node to migrate to, or {@code null} if the instance does not
	 * migrate
	 * @param surplus whether the instance stops because it is not needed
	 */
	public record PlacementDecision(@Nullable HubNode destination, boolean surplus) {

		public static final PlacementDecision STAYS = new PlacementDecision(null, false);

	}

}
