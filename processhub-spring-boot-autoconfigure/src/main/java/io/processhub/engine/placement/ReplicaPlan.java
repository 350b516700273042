/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.placement;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.ProcessState;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.ReplicaId;

/**
 * The steps that give a process one instance on each node where it belongs. All nodes
 * with the same view calculate the same plan, and each executes its own part.
 * <p>
 * The <em>first instance</em> is the one with replica number 0. Its node executes
 * {@code replaced}, {@code dropped} and {@code added}. Replica numbers are not tied to
 * nodes, so an instance is never migrated just to put them in a certain order.
 *
 * @param successor the id of the node that takes over the first instance because its node
 * is gone, preferably a node that already has a replica. If this is set, nothing else is
 * planned
 * @param moves the target nodes of instances that migrate, by record id; each instance is
 * migrated by its current node
 * @param surplus the record ids of instances that are not needed; each instance is
 * stopped by its current node
 * @param replaced the new nodes of instances that were lost, by record id
 * @param dropped the ids of the records to remove, because their instances were lost, or
 * have permanently failed on nodes where they no longer belong
 * @param added the nodes of additional instances, by replica number
 */
public record ReplicaPlan(@Nullable String successor, Map<String, HubNode> moves, Set<String> surplus,
		Map<String, HubNode> replaced, Set<String> dropped, Map<Integer, HubNode> added) {

	/**
	 * Calculate the plan for a process.
	 * @param targets the nodes where the process belongs, in order of preference
	 * @param records the records of its instances, beginning with the first instance
	 * @param isPresent tests by node id whether a node is present
	 * @param rebalancing whether to migrate the first instance to the preferred node
	 */
	static ReplicaPlan of(List<HubNode> targets, List<ProcessRecord> records, Predicate<String> isPresent,
			boolean rebalancing) {
		Map<String, ProcessRecord> current = new HashMap<>();
		for (ProcessRecord record : records) {
			if (isPresent.test(record.node())) {
				current.merge(record.node(), record, ReplicaPlan::effectiveRecord);
			}
		}
		ReplicaPlan plan = new ReplicaPlan(null, new HashMap<>(), new HashSet<>(), new HashMap<>(), new HashSet<>(),
				new HashMap<>());
		ProcessRecord first = records.get(0);
		if (targets.isEmpty() || first.state() == ProcessState.FAILED) {
			return plan;
		}
		if (current.get(first.node()) != first) {
			return new ReplicaPlan(successor(targets, current), Map.of(), Set.of(), Map.of(), Set.of(), Map.of());
		}
		Queue<HubNode> missing = new ArrayDeque<>();
		for (HubNode target : targets) {
			if (!current.containsKey(target.id())) {
				missing.add(target);
			}
		}
		plan.move(targets, first, current.values(), missing, rebalancing);
		plan.complete(records, current, missing);
		return plan;
	}

	/**
	 * Return the record that is valid when two instances of a process are recorded on the
	 * same node. This is the record with replica number 0 if there is one, and otherwise
	 * the record with the higher epoch.
	 */
	public static ProcessRecord effectiveRecord(ProcessRecord one, ProcessRecord other) {
		if (one.replicaNumber() == 0 || other.replicaNumber() == 0) {
			return (one.replicaNumber() == 0) ? one : other;
		}
		return (one.epoch() > other.epoch()) ? one : other;
	}

	private static String successor(List<HubNode> targets, Map<String, ProcessRecord> current) {
		List<String> candidates = new ArrayList<>(targets.stream().map(HubNode::id).toList());
		misplaced(targets, current.values()).forEach((record) -> candidates.add(record.node()));
		for (String node : candidates) {
			ProcessRecord record = current.get(node);
			if (record != null && record.state() != ProcessState.FAILED) {
				return node;
			}
		}
		return candidates.get(0);
	}

	private static List<ProcessRecord> misplaced(List<HubNode> targets, Collection<ProcessRecord> current) {
		Set<String> wanted = new HashSet<>();
		targets.forEach((target) -> wanted.add(target.id()));
		List<ProcessRecord> misplaced = new ArrayList<>();
		for (ProcessRecord record : current) {
			if (!wanted.contains(record.node())) {
				misplaced.add(record);
			}
		}
		misplaced.sort(Comparator.comparingInt(ProcessRecord::replicaNumber));
		return misplaced;
	}

	private void move(List<HubNode> targets, ProcessRecord first, Collection<ProcessRecord> current,
			Queue<HubNode> missing, boolean rebalancing) {
		HubNode preferred = targets.get(0);
		if (rebalancing && !first.node().equals(preferred.id()) && !failedOn(preferred, current)) {
			this.moves.put(first.id(), preferred);
			missing.remove(preferred);
			targets.stream().filter((target) -> target.id().equals(first.node())).forEach(missing::add);
		}
		for (ProcessRecord record : misplaced(targets, current)) {
			if (this.moves.containsKey(record.id())) {
				continue;
			}
			if (record != first && record.state() == ProcessState.FAILED) {
				this.dropped.add(record.id());
				continue;
			}
			HubNode free = (record == first) ? newPlace(targets, current, missing) : missing.poll();
			if (free != null) {
				this.moves.put(record.id(), free);
			}
			else {
				this.surplus.add(record.id());
			}
		}
	}

	private static boolean failedOn(HubNode node, Collection<ProcessRecord> current) {
		return current.stream()
			.anyMatch((record) -> record.node().equals(node.id()) && record.state() == ProcessState.FAILED);
	}

	/**
	 * Choose the node to which the first instance migrates. A node with a standby
	 * instance is preferred, then a node without an instance, and finally a node whose
	 * instance has permanently failed.
	 */
	private static HubNode newPlace(List<HubNode> targets, Collection<ProcessRecord> current, Queue<HubNode> missing) {
		HubNode standby = standbyToPromote(targets, current);
		if (standby != null) {
			return standby;
		}
		HubNode free = missing.poll();
		return (free != null) ? free : targets.get(0);
	}

	/**
	 * Return the node of the standby instance to promote to the first instance, or
	 * {@code null} if there is none.
	 */
	private static @Nullable HubNode standbyToPromote(List<HubNode> targets, Collection<ProcessRecord> current) {
		Set<String> standingBy = new HashSet<>();
		current.stream()
			.filter((record) -> record.state() != ProcessState.FAILED)
			.forEach((record) -> standingBy.add(record.node()));
		return targets.stream().filter((target) -> standingBy.contains(target.id())).findFirst().orElse(null);
	}

	private void complete(List<ProcessRecord> records, Map<String, ProcessRecord> current, Queue<HubNode> missing) {
		Set<Integer> numbers = new HashSet<>();
		for (ProcessRecord record : records) {
			numbers.add(record.replicaNumber());
			if (current.get(record.node()) == record) {
				continue;
			}
			HubNode free = (record.state() != ProcessState.FAILED) ? missing.poll() : null;
			if (free != null) {
				this.replaced.put(record.id(), free);
			}
			else {
				this.dropped.add(record.id());
			}
		}
		for (int number = 1; !missing.isEmpty() && number <= ReplicaId.MAX_NUMBER; number++) {
			if (!numbers.contains(number)) {
				this.added.put(number, missing.remove());
			}
		}
	}

	/**
	 * Return whether no instance needs to be added, replaced or dropped, so that the node
	 * of the first instance has nothing to do.
	 */
	public boolean isComplete() {
		return this.replaced.isEmpty() && this.dropped.isEmpty() && this.added.isEmpty();
	}

}
