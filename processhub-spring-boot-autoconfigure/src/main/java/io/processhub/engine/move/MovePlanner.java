/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.move;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.Slots;
import io.processhub.engine.persistence.FailoverStateWriter;
import io.processhub.engine.placement.Loads;
import io.processhub.engine.placement.Replicas;
import io.processhub.engine.store.StoredProcesses;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.registry.Registry;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.ProcessType;

/**
 * Decides which processes of this node move now, where to, and which of them together.
 *
 * @since 0.1.0
 */
public final class MovePlanner {

	private final HubContext context;

	private final Registry registry;

	private final Nodes nodes;

	private final BusyIds busy;

	private final ProcessSupervisor supervisor;

	private final Replicas replicas;

	private final Loads loads;

	private final StoredProcesses stored;

	private final FailoverStateWriter copies;

	private final ReconcileTrigger trigger;

	private final DeferredMoves deferred;

	private final BlockedMoves blocked;

	public MovePlanner(HubContext context, Registry registry, Nodes nodes, BusyIds busy, ProcessSupervisor supervisor,
			Replicas replicas, Loads loads, StoredProcesses stored, FailoverStateWriter copies,
			ReconcileTrigger trigger, @Nullable Duration maxDelay) {
		this.context = context;
		this.registry = registry;
		this.nodes = nodes;
		this.busy = busy;
		this.supervisor = supervisor;
		this.replicas = replicas;
		this.loads = loads;
		this.stored = stored;
		this.copies = copies;
		this.trigger = trigger;
		this.deferred = new DeferredMoves(context, supervisor, trigger, maxDelay);
		this.blocked = new BlockedMoves(context, supervisor);
	}

	DeferredMoves deferred() {
		return this.deferred;
	}

	BlockedMoves blocked() {
		return this.blocked;
	}

	/**
	 * Return whether this node, which is leaving, still runs processes that belong
	 * elsewhere.
	 * @return whether there are any; those that no other node can run do not count, nor
	 * do those whose state blocks a drain
	 */
	boolean hasMisplaced() {
		Collection<String> ids = this.supervisor.ids();
		if (this.nodes.isDrained()) {
			ids.removeIf(this.blocked::isBackingOff);
		}
		Cluster cluster = this.nodes.cluster();
		if (this.replicas.areUnbound() && cluster.types().isEmpty()) {
			return !ids.isEmpty();
		}
		String local = this.context.node().id();
		return ids.stream()
			.map((id) -> this.registry.on(local, id))
			.anyMatch((record) -> record != null
					&& !this.replicas.fate(cluster, record, false).equals(Replicas.Fate.STAYS));
	}

	/**
	 * Plan the moves of the processes that belong elsewhere.
	 * @param rebalancing whether processes that may stay move, too
	 * @return the plan
	 */
	Plan plan(boolean rebalancing) {
		this.blocked.forgetResolved();
		Cluster cluster = this.nodes.cluster();
		// Processes are asked first, unless there is little time
		Plan plan = new Plan(new HashMap<>(), new ArrayList<>(), rebalancing ? Reason.BALANCE : Reason.PLACE,
				!cluster.takesHere(), cluster.takesHere() || this.nodes.isDrained());
		boolean single = this.replicas.areNone(cluster);
		boolean sticky = this.replicas.mayStay(cluster);
		if (single && sticky && !rebalancing && allFit(cluster)) {
			return plan;
		}
		Map<HubNode, Integer> shares = sticky ? this.loads.surplus() : null;
		if (rebalancing && shares != null) {
			give(shares, plan);
		}
		else {
			place(single ? this.loads.batch() : this.loads.takeover(), plan);
		}
		return plan;
	}

	/**
	 * Return whether this node has the labels of all its processes. A node of a release
	 * without labels hands them to any other.
	 */
	private boolean allFit(Cluster cluster) {
		String local = this.context.node().id();
		return this.supervisor.ids()
			.stream()
			.map((id) -> this.registry.on(local, id))
			.allMatch((record) -> record == null || cluster.fitsHere(record.spec()));
	}

	/**
	 * Plan the move of a process that a user wants.
	 * @param target the new node, which may have it
	 * @return the plan
	 */
	Plan plan(String id, HubNode target) {
		return new Plan(Map.of(target, new ArrayList<>(List.of(id))), List.of(), Reason.USER, false, false);
	}

	private void place(Cluster cluster, Plan plan) {
		Collection<String> ids = this.supervisor.ids();
		this.deferred.retain(ids);
		if (!plan.leaving() && plan.reason() != Reason.BALANCE) {
			ids.removeIf(this.deferred::isTriedAlready);
		}
		if (plan.patient()) {
			ids.removeIf(this.deferred::isUnwilling);
			ids.removeIf(this.blocked::isBackingOff);
		}
		String local = this.context.node().id();
		for (String id : ids) {
			ProcessRecord here = this.registry.on(local, id);
			if (here == null || hasToStay(id) || (plan.patient() && !canBeTaken(here))) {
				continue;
			}
			Replicas.Fate fate = this.replicas.fate(cluster, here, plan.reason() == Reason.BALANCE);
			if (fate.destination() != null) {
				plan.moves().computeIfAbsent(fate.destination(), (node) -> new ArrayList<>()).add(id);
			}
			else if (fate.surplus()) {
				plan.surplus().add(here);
			}
		}
	}

	/**
	 * Plan which processes to give away; any will do.
	 */
	private void give(Map<HubNode, Integer> shares, Plan plan) {
		Cluster cluster = this.nodes.cluster();
		Set<String> left = new LinkedHashSet<>(this.supervisor.ids());
		shares.forEach((node, count) -> {
			List<String> gifts = left.stream().filter((id) -> mayGo(cluster, id, node)).limit(count).toList();
			left.removeAll(Set.copyOf(gifts));
			if (!gifts.isEmpty()) {
				plan.moves().put(node, new ArrayList<>(gifts));
			}
		});
	}

	private boolean mayGo(Cluster cluster, String id, HubNode node) {
		ProcessRecord here = this.registry.on(this.context.node().id(), id);
		return here != null && !hasToStay(id) && canBeTaken(here) && !this.deferred.isUnwilling(id)
				&& !this.blocked.isBackingOff(id) && this.replicas.mayGo(cluster, here, node);
	}

	private boolean hasToStay(String id) {
		return this.busy.contains(id) || this.copies.isBehind(id);
	}

	/**
	 * Return whether another node could take a process from the store now. Here it can go
	 * on without.
	 */
	boolean canBeTaken(String id) {
		ProcessRecord here = this.registry.on(this.context.node().id(), id);
		return here == null || canBeTaken(here);
	}

	private boolean canBeTaken(ProcessRecord process) {
		return this.stored.isAnswering() || !this.stored.isStored(process.spec().type());
	}

	/**
	 * Divide the processes of a plan into those that move together.
	 * @param size how many may move together
	 * @return the parts
	 */
	List<Part> divide(Plan plan, int size) {
		List<Part> parts = new ArrayList<>();
		plan.moves().forEach((target, ids) -> {
			// Each slot is asked once then, rather than once for each part
			ids.sort(Comparator.comparingInt(Slots::of));
			// Loops and handlers take their time to end, and so does the store: the
			// others need not wait
			ids.stream()
				.collect(Collectors.groupingBy((id) -> group(id, plan.leaving()), LinkedHashMap::new,
						Collectors.toList()))
				.forEach((group, members) -> {
					for (int from = 0; from < members.size(); from += size) {
						parts.add(new Part(target, members.subList(from, Math.min(from + size, members.size())),
								group.cold()));
					}
				});
		});
		return parts;
	}

	/**
	 * Return what a process moves with. It is cold, and moves without preparation, if
	 * this node has little time left, the target may have an instance that continues, or
	 * no two instances may save states.
	 */
	private Group group(String id, boolean leaving) {
		ProcessRecord here = this.registry.on(this.context.node().id(), id);
		ProcessType type = (here != null) ? this.context.types().get(here.spec().type()) : null;
		boolean cold = (type != null && type.states().isWriteThrough()) || (leaving && this.deferred.wasGivenUp(id))
				|| !this.registry.replicas(id).isEmpty();
		return new Group(this.supervisor.isLoop(id) || this.supervisor.isHandling(id),
				type != null && this.stored.isStored(type.name()), cold);
	}

	/**
	 * Mark the processes of a part as busy, unless things have changed since it was
	 * planned.
	 * @param reason why they move
	 * @param records receives the records of those that are to move
	 */
	void begin(Part part, Reason reason, Map<String, ProcessRecord> records) {
		Cluster cluster = this.nodes.cluster();
		if (cluster.member(part.target().id()) == null) {
			return;
		}
		for (String id : part.ids()) {
			ProcessRecord here = this.registry.on(this.context.node().id(), id);
			boolean right = here != null && (reason == Reason.USER
					|| this.loads.isStillRight(cluster, here, part.target(), reason == Reason.BALANCE));
			if (here != null && right && this.busy.tryMark(id)) {
				records.put(id, here);
			}
		}
	}

	/**
	 * Note that the processes of a part do not move any more.
	 */
	void end(Collection<String> ids) {
		this.busy.unmark(ids);
		if (!this.replicas.areNone(this.nodes.cluster())) {
			// Other replicas may have come meanwhile
			this.trigger.sweep();
		}
	}

	/**
	 * Why processes move.
	 */
	enum Reason {

		/**
		 * They belong elsewhere.
		 */
		PLACE,

		/**
		 * The hub is rebalanced.
		 */
		BALANCE,

		/**
		 * A user has chosen their node.
		 */
		USER

	}

	/**
	 * What is to move.
	 *
	 * @param moves the process ids by new node
	 * @param surplus the replicas of this node that are not needed any more
	 * @param reason why the processes move
	 * @param leaving whether this node takes no processes any more
	 * @param patient whether processes are asked first
	 */
	record Plan(Map<HubNode, List<String>> moves, List<ProcessRecord> surplus, Reason reason, boolean leaving,
			boolean patient) {

		/**
		 * Return whether a process stays rather than move without its state.
		 */
		boolean canWait() {
			return this.patient || this.reason == Reason.USER;
		}

		int size() {
			return this.moves.values().stream().mapToInt(List::size).sum();
		}

	}

	/**
	 * What processes have in common that move together.
	 */
	private record Group(boolean slow, boolean stored, boolean cold) {

	}

	/**
	 * Processes that move together.
	 *
	 * @param target their new node
	 * @param ids the process ids
	 * @param urgent whether they move without preparation
	 */
	record Part(HubNode target, List<String> ids, boolean urgent) {

		Part without(Set<String> some) {
			return new Part(this.target, this.ids.stream().filter((id) -> !some.contains(id)).toList(), this.urgent);
		}

	}

}
