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
import io.processhub.supervisor.Activation;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.ProcessType;
import io.processhub.supervisor.Replica;

/**
 * Determines where the instances of each process belong in the view of this node, and
 * their roles.
 *
 * @since 0.1.0
 */
public final class Replicas {

	private final HubContext context;

	private final Registry registry;

	private final Nodes nodes;

	private final ProcessSupervisor supervisor;

	private final UnopenedStates unopened;

	private final DistributionStrategy distribution;

	private final RedundancyStrategy redundancy;

	private final Pins pins;

	public Replicas(HubContext context, Registry registry, Nodes nodes, ProcessSupervisor supervisor,
			UnopenedStates unopened, DistributionStrategy distribution, RedundancyStrategy redundancy, Pins pins) {
		this.context = context;
		this.registry = registry;
		this.nodes = nodes;
		this.supervisor = supervisor;
		this.unopened = unopened;
		this.distribution = distribution;
		this.redundancy = redundancy;
		this.pins = pins;
	}

	/**
	 * Return whether no process has, or should have, more than one instance.
	 */
	public boolean areNone(Cluster cluster) {
		return cluster.replicas() == 1 && !this.registry.hasReplicas();
	}

	/**
	 * Return whether every process of this node may run on any other that has its type.
	 */
	public boolean areUnbound() {
		return !this.distribution.isGuided() && this.unopened.areNone()
				&& this.nodes.cluster().topology().of(this.context.node()).labels().isEmpty();
	}

	/**
	 * Return whether all instances of a process answer calls.
	 */
	boolean areAllActive() {
		return this.redundancy.model() == ReplicationModel.ACTIVE_ACTIVE;
	}

	public ProcessRole role(ProcessRecord record) {
		return (record.number() == 0 || areAllActive()) ? ProcessRole.ACTIVE : ProcessRole.PASSIVE;
	}

	/**
	 * Return the request to the supervisor to run an instance.
	 * @param record its record
	 * @param type the type of the process
	 * @param state the state that it starts with, or {@code null}
	 * @return the request
	 */
	public Activation activation(ProcessRecord record, ProcessType type, byte @Nullable [] state) {
		ProcessRole role = role(record);
		Replica replica = new Replica(record.number(), role, this.redundancy.signal().tells(role));
		return new Activation((record.number() == 0) ? record.spec() : record.spec().withId(record.process()), type,
				record.epoch(), record.token(), state, replica, record.restarts());
	}

	/**
	 * Return the node that takes over a process whose first instance was on a node that
	 * is gone.
	 * @param cluster the cluster
	 * @param first the record of the first instance
	 * @return the id of the node, or {@code null} if no node can run it
	 */
	public @Nullable String successor(Cluster cluster, ProcessRecord first) {
		if (areNone(cluster)) {
			HubNode target = cluster.target(first.spec());
			return (target != null) ? target.id() : null;
		}
		return plan(cluster, first, false).successor();
	}

	/**
	 * Return whether an instance on this node stays, moves or stops.
	 * @param cluster the cluster
	 * @param here its record
	 * @param rebalancing whether instances that may stay move, too
	 * @return its new node, or that it is surplus
	 */
	public Fate fate(Cluster cluster, ProcessRecord here, boolean rebalancing) {
		if (areNone(cluster)) {
			HubNode target = able(cluster, here, cluster.target(here.spec()));
			boolean kept = (mayStay(cluster) && !rebalancing) || isPinned(cluster, here);
			boolean stays = target == null || cluster.isHere(target) || (kept && cluster.fitsHere(here.spec()));
			return stays ? Fate.STAYS : new Fate(target, false);
		}
		ProcessRecord first = this.registry.get(here.process());
		return (first != null) ? fate(cluster, plan(cluster, first, rebalancing), here) : Fate.STAYS;
	}

	private Fate fate(Cluster cluster, ReplicaPlan plan, ProcessRecord here) {
		return new Fate(able(cluster, here, plan.moves().get(here.id())),
				here.number() > 0 && plan.surplus().contains(here.id()));
	}

	/**
	 * Return where an instance moves if its next node may be unable to read its state.
	 * Then it stays, or moves to another node if this one leaves.
	 */
	private @Nullable HubNode able(Cluster cluster, ProcessRecord here, @Nullable HubNode target) {
		if (target == null || !this.unopened.isRefusedBy(target, here.process())) {
			return target;
		}
		boolean leaves = !cluster.takesHere();
		return leaves ? this.unopened.alternative(cluster, here) : null;
	}

	/**
	 * Return whether this node has something to do for a process that it runs an instance
	 * of.
	 * @param cluster the cluster
	 * @param here the record of the instance
	 * @return whether the instance does not stay, or is the first and others are lacking,
	 * or is to become the first
	 */
	public boolean isUnsettled(Cluster cluster, ProcessRecord here) {
		ProcessRecord first = areNone(cluster) ? null : this.registry.get(here.process());
		if (first == null) {
			return false;
		}
		ReplicaPlan plan = plan(cluster, first, false);
		boolean lacking = here.number() == 0 && !plan.isComplete();
		boolean succeeds = here.number() > 0 && first.state() == ProcessState.FAILED;
		return lacking || succeeds || !fate(cluster, plan, here).equals(Fate.STAYS);
	}

	/**
	 * Return whether processes on this node may stay although they would be placed on
	 * another.
	 */
	public boolean mayStay(Cluster cluster) {
		return this.distribution.isSticky() && cluster.takesHere();
	}

	/**
	 * Return whether an instance was put on this node by hand, and may stay.
	 */
	private boolean isPinned(Cluster cluster, ProcessRecord here) {
		return here.number() == 0 && this.pins.contains(here.id()) && here.node().equals(this.context.node().id())
				&& cluster.takesHere();
	}

	/**
	 * Return whether a process may be given to a node. Of several instances of one, only
	 * one is given away at a time, so that no two go to the same node.
	 * @param cluster the cluster
	 * @param here the record of the instance on this node
	 * @param node the node
	 * @return whether it may go there
	 */
	public boolean mayGo(Cluster cluster, ProcessRecord here, HubNode node) {
		String id = here.process();
		if (this.pins.contains(id) || !cluster.mayRun(node, here.spec())
				|| cluster.topology().lacksStore(node, here.spec().type()) || this.unopened.isRefusedBy(node, id)) {
			return false;
		}
		List<ProcessRecord> replicas = this.registry.replicas(id);
		int turn = Math.floorMod(id.hashCode(), replicas.size() + 1);
		int number = (turn == 0) ? 0 : replicas.get(turn - 1).number();
		return here.number() == number && this.registry.on(node.id(), id) == null && keepsZones(cluster, here, node);
	}

	/**
	 * Return whether the instances of a process are in no fewer zones after one has
	 * moved.
	 */
	private boolean keepsZones(Cluster cluster, ProcessRecord here, HubNode node) {
		Topology topology = cluster.topology();
		Set<String> others = Stream
			.concat(Stream.ofNullable(this.registry.get(here.process())),
					this.registry.replicas(here.process()).stream())
			.filter((other) -> other.number() != here.number())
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
	 * Return the instance that a call without an address goes to: the active one, or if
	 * all are, the nearest that runs.
	 * @param first the record of the first instance
	 * @return its record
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
	 * Whether an instance stays, moves or stops.
	 *
	 * @param destination the node that it is to move to, or {@code null} if none
	 * @param surplus whether it stops because it is not needed
	 */
	public record Fate(@Nullable HubNode destination, boolean surplus) {

		public static final Fate STAYS = new Fate(null, false);

	}

}
