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
import io.processhub.engine.placement.Loads;
import io.processhub.engine.placement.Replicas;
import io.processhub.engine.records.InstanceCheck;
import io.processhub.engine.rows.StoredProcesses;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.engine.writer.FailoverStateWriter;
import io.processhub.registry.Registry;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.persistence.Assignment;

/**
 * Decides which processes of this node move now, selects their target nodes, and groups
 * them into batches.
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
	 * Return whether this leaving node still runs processes that belong on other nodes.
	 * Processes that no other node can run do not count. During a drain, neither do
	 * processes whose move was aborted because their state cannot be serialized.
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
					&& !this.replicas.decide(cluster, record, false).equals(Replicas.PlacementDecision.STAYS));
	}

	/**
	 * Plan the moves of the processes that belong on other nodes.
	 * @param rebalancing whether to also move processes that would be allowed to stay
	 */
	Plan plan(boolean rebalancing) {
		this.blocked.forgetResolved();
		Cluster cluster = this.nodes.cluster();
		// The last argument is asksConsent: processes may decline the move, unless this
		// node is shutting down and has little time
		Plan plan = new Plan(new HashMap<>(), new ArrayList<>(), rebalancing ? Reason.BALANCE : Reason.PLACE,
				!cluster.acceptsProcessesHere(), cluster.acceptsProcessesHere() || this.nodes.isDrained());
		boolean single = this.replicas.isSingleInstance(cluster);
		boolean sticky = this.replicas.mayStay(cluster);
		if (single && sticky && !rebalancing) {
			return plan;
		}
		Map<HubNode, Integer> shares = sticky ? this.loads.surplus() : null;
		if (rebalancing && shares != null) {
			planShares(shares, plan);
		}
		else {
			place(single ? this.loads.batch() : this.loads.takeover(), plan);
		}
		return plan;
	}

	/**
	 * Plan a move that a user has requested.
	 * @param target the new node, which the caller has checked to be eligible
	 */
	Plan plan(String id, HubNode target) {
		return new Plan(Map.of(target, new ArrayList<>(List.of(id))), List.of(), Reason.USER, false, false);
	}

	private void place(Cluster cluster, Plan plan) {
		Collection<String> ids = this.supervisor.ids();
		this.deferred.retain(ids);
		if (!plan.leaving() && plan.reason() != Reason.BALANCE) {
			ids.removeIf(this.deferred::wasAbortedRecently);
		}
		if (plan.asksConsent()) {
			ids.removeIf(this.deferred::hasDeclined);
			ids.removeIf(this.blocked::isBackingOff);
		}
		String local = this.context.node().id();
		for (String id : ids) {
			ProcessRecord here = this.registry.on(local, id);
			if (here == null || !mayLeave(id, here, plan)) {
				continue;
			}
			Replicas.PlacementDecision fate = this.replicas.decide(cluster, here, plan.reason() == Reason.BALANCE);
			if (fate.destination() != null) {
				plan.moves().computeIfAbsent(fate.destination(), (node) -> new ArrayList<>()).add(id);
			}
			else if (fate.surplus()) {
				plan.surplus().add(here);
			}
		}
	}

	/**
	 * Plan to move the given number of processes to each node, choosing arbitrarily among
	 * the processes that may move there.
	 */
	private void planShares(Map<HubNode, Integer> shares, Plan plan) {
		Cluster cluster = this.nodes.cluster();
		Set<String> left = new LinkedHashSet<>(this.supervisor.ids());
		shares.forEach((node, count) -> {
			List<String> selected = left.stream().filter((id) -> mayMoveTo(cluster, id, node)).limit(count).toList();
			left.removeAll(Set.copyOf(selected));
			if (!selected.isEmpty()) {
				plan.moves().put(node, new ArrayList<>(selected));
			}
		});
	}

	private boolean mayMoveTo(Cluster cluster, String id, HubNode node) {
		ProcessRecord here = this.registry.on(this.context.node().id(), id);
		return here != null && !hasToStay(id) && canBeTaken(here) && !this.deferred.hasDeclined(id)
				&& !this.blocked.isBackingOff(id) && this.replicas.mayMoveTo(cluster, here, node);
	}

	private boolean mayLeave(String id, ProcessRecord here, Plan plan) {
		return !hasToStay(id) && (!plan.asksConsent() || canBeTaken(here));
	}

	private boolean hasToStay(String id) {
		return this.busy.contains(id) || this.copies.isStoreBehind(id);
	}

	/**
	 * Return whether another node could load the process now. This is not the case for a
	 * stored process while the store is unavailable. Such a process should stay, because
	 * it can keep running here without the store.
	 */
	boolean canBeTaken(String id) {
		ProcessRecord here = this.registry.on(this.context.node().id(), id);
		return here == null || canBeTaken(here);
	}

	private boolean canBeTaken(ProcessRecord process) {
		return this.stored.isStoreResponsive() || !this.stored.isStored(process.spec().type());
	}

	/**
	 * Divide the processes of a plan into batches.
	 * @param size the maximum size of a batch
	 */
	List<PlannedBatch> divide(Plan plan, int size) {
		List<PlannedBatch> parts = new ArrayList<>();
		plan.moves().forEach((target, ids) -> {
			// Sort by directory slot, so that a slot is updated by one batch instead of
			// by every batch
			ids.sort(Comparator.comparingInt(Slots::of));
			ids.stream()
				.collect(Collectors.groupingBy((id) -> group(id, plan.leaving()), LinkedHashMap::new,
						Collectors.toList()))
				.forEach((group, members) -> {
					for (int from = 0; from < members.size(); from += size) {
						parts.add(new PlannedBatch(target, group.type(),
								members.subList(from, Math.min(from + size, members.size())), group.cold()));
					}
				});
		});
		return parts;
	}

	/**
	 * Return the key by which processes are batched. A process uses a cold swap, which
	 * means that it moves without a prepared instance on the target, in three cases:
	 * <ul>
	 * <li>Its type does not {@linkplain ProcessType#supportsHotSwap() support} a hot
	 * swap.</li>
	 * <li>This node is leaving, and an earlier move of the process was aborted.</li>
	 * <li>It has replicas, one of which may continue on the target.</li>
	 * </ul>
	 */
	private Group group(String id, boolean leaving) {
		ProcessRecord here = this.registry.on(this.context.node().id(), id);
		String name = (here != null) ? here.spec().type() : "";
		ProcessType type = this.context.types().get(name);
		boolean cold = (type != null && !type.supportsHotSwap()) || (leaving && this.deferred.wasAborted(id))
				|| !this.registry.replicas(id).isEmpty();
		return new Group(name, cold, this.supervisor.states().unserializable().containsKey(id));
	}

	/**
	 * Mark the processes of a batch as busy, so that other operations leave them alone
	 * during the move. A process is skipped if it is already busy, if it has to wait for
	 * the store, if the planned target is no longer valid for it, or if its instance
	 * belongs to an outdated assignment.
	 * @param records receives the records of the processes that are to move
	 */
	void begin(PlannedBatch part, Plan plan, Map<String, ProcessRecord> records) {
		Reason reason = plan.reason();
		Cluster cluster = this.nodes.cluster();
		if (cluster.member(part.target().id()) == null) {
			return;
		}
		for (String id : part.ids()) {
			ProcessRecord here = this.registry.on(this.context.node().id(), id);
			boolean right = here != null && (reason == Reason.USER || (mayLeave(id, here, plan)
					&& this.loads.isStillValidTarget(cluster, here, part.target(), reason == Reason.BALANCE)));
			if (here != null && right && isReplaced(id, here)) {
				// The directory would reject the move. Let the sweep replace the instance
				// first, which also offers its state for merging
				this.trigger.sweep();
			}
			else if (here != null && right && this.busy.tryMark(id)) {
				records.put(id, here);
			}
		}
	}

	private boolean isReplaced(String id, ProcessRecord record) {
		Assignment instance = this.supervisor.assignment(id);
		return instance != null && InstanceCheck.isReplaced(instance, record);
	}

	/**
	 * Clear the busy marks of a batch whose move has ended.
	 */
	void end(Collection<String> ids) {
		this.busy.unmark(ids);
		if (!this.replicas.isSingleInstance(this.nodes.cluster())) {
			// Trigger a sweep to start any replicas that were assigned to this node
			// during the move. Earlier sweeps skipped them, because their processes were
			// marked as busy
			this.trigger.sweep();
		}
	}

	/**
	 * The reason for a move.
	 */
	enum Reason {

		/**
		 * The processes belong on another node.
		 */
		PLACE,

		/**
		 * The hub is being rebalanced.
		 */
		BALANCE,

		/**
		 * A user has chosen the target node.
		 */
		USER

	}

	/**
	 * The moves of one round.
	 *
	 * @param moves the process ids by target node
	 * @param surplus the replicas on this node that are no longer needed
	 * @param reason why the processes move
	 * @param leaving whether this node no longer accepts processes
	 * @param asksConsent whether processes are asked for their consent first
	 */
	record Plan(Map<HubNode, List<String>> moves, List<ProcessRecord> surplus, Reason reason, boolean leaving,
			boolean asksConsent) {

		/**
		 * Return whether the move of a process is aborted if its state cannot be handed
		 * over. If not, this node is shutting down, and the process moves anyway.
		 */
		boolean canWait() {
			return this.asksConsent || this.reason == Reason.USER;
		}

		int size() {
			return this.moves.values().stream().mapToInt(List::size).sum();
		}

	}

	/**
	 * The properties that all processes of a batch share.
	 *
	 * @param type the name of the process type
	 * @param cold whether the processes move without preparing instances on the target
	 * @param stateProblem whether the state was found to be unserializable or too large
	 * for the directory. Large snapshots share a batch so that they are sent one at a
	 * time
	 */
	private record Group(String type, boolean cold, boolean stateProblem) {

	}

	/**
	 * A batch of processes that move together.
	 *
	 * @param target the target node
	 * @param type the name of the process type
	 * @param ids the process ids
	 * @param urgent whether the processes move without preparing instances on the target
	 */
	record PlannedBatch(HubNode target, String type, List<String> ids, boolean urgent) {

		PlannedBatch slice(int from, int to) {
			return new PlannedBatch(this.target, this.type, this.ids.subList(from, to), this.urgent);
		}

		PlannedBatch without(Set<String> some) {
			return new PlannedBatch(this.target, this.type,
					this.ids.stream().filter((id) -> !some.contains(id)).toList(), this.urgent);
		}

	}

}
