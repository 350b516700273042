/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.heal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.cluster.Membership;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.ReplicaId;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.SlotReply;
import io.processhub.directory.Slots;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.records.InstanceCheck;
import io.processhub.engine.records.RegistryCatchUp;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Nodes;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.persistence.Assignment;

/**
 * Synchronizes this node with the other side after a network partition has healed (a
 * merge). Replaces the registry with the directory of the side that this node has joined.
 * Records and removals that only this node's former side knows are added to that
 * directory.
 */
public final class Rejoin {

	private final HubContext context;

	private final Registry registry;

	private final DirectoryClient directory;

	private final Synchronizer synchronizer;

	private final Nodes nodes;

	private final BusyIds busy;

	private final ProcessSupervisor supervisor;

	private final Membership membership;

	private final MergeBarrier barrier;

	private final RegistryCatchUp catchUp;

	/**
	 * The records that this node knew before the partition healed and that are missing
	 * from the directory of the side that it has joined.
	 */
	private final Map<String, ProcessRecord> missingRecords = new ConcurrentHashMap<>();

	/**
	 * The ids of the nodes that were present when the registry was reloaded after the
	 * merge.
	 */
	private volatile Set<String> nodesAtMerge = Set.of();

	public Rejoin(HubContext context, Registry registry, DirectoryClient directory, Synchronizer synchronizer,
			Nodes nodes, BusyIds busy, ProcessSupervisor supervisor, Membership membership, MergeBarrier barrier,
			RegistryCatchUp catchUp) {
		this.context = context;
		this.registry = registry;
		this.directory = directory;
		this.synchronizer = synchronizer;
		this.nodes = nodes;
		this.busy = busy;
		this.supervisor = supervisor;
		this.membership = membership;
		this.barrier = barrier;
		this.catchUp = catchUp;
	}

	/**
	 * Reload the registry from the directory after a network partition has healed. A full
	 * reload is needed because the revisions from this node's side of the partition are
	 * not valid in the cluster that it has joined. Also adds the processes that run on
	 * this node to the directory if they are missing, and removes those that were removed
	 * on this node's side.
	 * @return completes when the registry matches the directory
	 */
	CompletionStage<Void> reloadAfterMerge() {
		String member = this.membership.local();
		return this.barrier.isAuthoritative().thenCompose((authoritative) -> reload(member, authoritative));
	}

	/**
	 * Read the directory, and add the records of this node. If a slot may have lost the
	 * record of a local process, another node is first asked to restore that record or
	 * its tombstone. An outdated instance would otherwise count as assigned until the
	 * newer record is restored.
	 */
	private CompletionStage<Void> reload(String member, boolean authoritative) {
		this.missingRecords.clear();
		return this.directory.readAllUnchecked().thenCompose((replies) -> {
			List<ProcessRecord> absent = absentFromIncompleteSlots(replies);
			if (absent.isEmpty()) {
				return addOwnRecords(member, authoritative, replies, Set.of());
			}
			// A digest does not cover tombstones, so invert it to force the repair
			Set<Integer> suspect = absent.stream().map((record) -> Slots.of(record.id())).collect(Collectors.toSet());
			return this.catchUp.requestRepair((slot) -> {
				long digest = Objects.requireNonNull(replies.get(slot)).digest();
				return suspect.contains(slot) ? ~digest : digest;
			})
				.thenCompose((slots) -> this.directory.readAllUnchecked())
				.thenCompose((repaired) -> addOwnRecords(member, authoritative, repaired,
						newerThanRestored(absent, repaired)));
		});
	}

	/**
	 * Return the records that this node would write to slots that are blank or have lost
	 * records.
	 */
	private List<ProcessRecord> absentFromIncompleteSlots(Map<Integer, SlotReply> replies) {
		List<ProcessRecord> absent = new ArrayList<>();
		replies.forEach((slot, reply) -> {
			if (reply.revision() == 0 || reply.incompleteUpToRevision() > 0) {
				absent.addAll(running(slot, reply.records(), Set.of()));
			}
		});
		return absent;
	}

	/**
	 * Return the ids of the given records for which the repair has restored an earlier
	 * assignment to another node. These processes have moved here during the partition.
	 */
	private static Set<String> newerThanRestored(List<ProcessRecord> own, Map<Integer, SlotReply> repaired) {
		Map<String, ProcessRecord> restored = new HashMap<>();
		repaired.values().forEach((reply) -> reply.records().forEach((record) -> restored.put(record.id(), record)));
		return own.stream().filter((record) -> {
			ProcessRecord other = restored.get(record.id());
			return other != null && record.replicaNumber() == 0 && other.incarnation() == record.incarnation()
					&& other.epoch() < record.epoch() && !other.node().equals(record.node());
		}).map(ProcessRecord::id).collect(Collectors.toSet());
	}

	private CompletionStage<Void> addOwnRecords(String member, boolean authoritative, Map<Integer, SlotReply> replies,
			Set<String> newer) {
		Map<Integer, List<ProcessRecord>> rejoining = new HashMap<>();
		Map<Integer, Map<String, Long>> removed = new HashMap<>();
		Set<String> replacing = new HashSet<>(newer);
		// After a first reload, the registry may have outdated records of the other side
		if (authoritative && !this.directory.isCurrent(this.directory.generation())) {
			replacing.addAll(protectedProcesses());
		}
		replies.forEach((slot, reply) -> {
			Map<String, Long> tombstones = this.registry.removed(slot);
			removed.put(slot, tombstones);
			rejoining.put(slot, running(slot, present(reply, tombstones), replacing));
		});
		return this.directory.rejoin(rejoining, removed, replacing, member).thenAccept((rejoined) -> {
			rejoining.values().forEach((records) -> this.synchronizer.addTombstones(records, rejoined));
			replies.forEach((slot, reply) -> replace(slot, reply, rejoined, removed.getOrDefault(slot, Map.of())));
			this.nodesAtMerge = Set.copyOf(this.nodes.cluster().nodesById().keySet());
			this.directory.markLoaded(member);
			this.nodes.memberList().registryReloaded(member);
		}).thenCompose((replaced) -> addEarlierTombstones(replies.keySet()));
	}

	/**
	 * Return the ids of the processes whose newest state is only on this node. Their
	 * instances may be stopped, because the nodes of a side lose sight of each other
	 * during a merge.
	 */
	private Set<String> protectedProcesses() {
		return this.registry.onNode(this.context.node().id())
			.stream()
			.filter((record) -> record.replicaNumber() == 0
					&& MergeBarrier.protects(this.context.types().get(record.spec().type())))
			.map(ProcessRecord::id)
			.collect(Collectors.toSet());
	}

	/**
	 * Send the directory the tombstones that precede the latest one of each process id.
	 * An id may have been started and removed several times during the network partition,
	 * and the other side may still have a record from one of the earlier starts.
	 */
	private CompletionStage<Void> addEarlierTombstones(Collection<Integer> slots) {
		List<SlotOperation> removed = slots.stream()
			.flatMap((slot) -> this.synchronizer.removedBefore(slot).stream())
			.toList();
		return removed.isEmpty() ? CompletableFuture.completedStage(null)
				: this.directory.change(removed).thenApply((replies) -> null);
	}

	private void replace(int slot, SlotReply reply, Map<String, DirectoryClient.RecordReply> rejoined,
			Map<String, Long> removed) {
		List<ProcessRecord> records = present(reply, removed);
		rejoined.forEach((id, answer) -> {
			ProcessRecord current = answer.outcome().present();
			if (current != null && Slots.of(id) == slot) {
				records.removeIf((record) -> record.id().equals(id));
				records.add(current);
			}
		});
		collectMissingRecords(slot, records);
		this.registry.replace(slot, records, reply.revision());
	}

	private void collectMissingRecords(int slot, List<ProcessRecord> records) {
		for (RegistryChange known : this.registry.snapshot(slot)) {
			ProcessRecord record = known.record();
			if (record != null) {
				this.missingRecords.put(known.id(), record);
			}
		}
		records.forEach((record) -> this.missingRecords.remove(record.id()));
	}

	/**
	 * Return a record that this node knew before the network partition healed, and that
	 * was missing from the directory when the registry was reloaded.
	 * @return the record, or {@code null} if there is none or its process was stopped
	 */
	@Nullable ProcessRecord missingRecord(String id) {
		ProcessRecord record = this.missingRecords.get(id);
		return (record != null && !this.registry.hasTombstone(record)) ? record : null;
	}

	/**
	 * Restore the records that went missing when the network partition healed and that no
	 * running instance will restore. These are the records of departed nodes, which may
	 * have crashed before their data was merged, and of processes that are assigned to
	 * this node but not running.
	 */
	void restoreOrphans() {
		Map<String, HubNode> nodes = this.nodes.cluster().nodesById();
		long left = this.nodesAtMerge.stream().filter(nodes::containsKey).count();
		if (2 * left <= this.nodesAtMerge.size()) {
			// Restore nothing if half or more of the nodes have left since the network
			// partition healed. This node may be on the minority side of a new partition,
			// and the absent nodes may have newer records
			this.missingRecords.clear();
			return;
		}
		this.missingRecords.values()
			.removeIf((record) -> this.registry.get(record.id()) != null || this.registry.hasTombstone(record));
		List<ProcessRecord> orphans = this.missingRecords.values()
			.stream()
			.filter((record) -> !nodes.containsKey(record.node()) || isIdle(record))
			.toList();
		if (!orphans.isEmpty()) {
			this.synchronizer.restoreAssignments(orphans);
		}
	}

	/**
	 * Return whether a process is assigned to this node but is not running, for example
	 * because there was no quorum. {@link #reloadAfterMerge()} adds only running
	 * processes to the directory, so the record of such a process must be restored
	 * separately.
	 */
	private boolean isIdle(ProcessRecord record) {
		return record.node().equals(this.context.node().id()) && !this.supervisor.contains(record.process())
				&& !this.busy.contains(record.id());
	}

	/**
	 * Return the records of a slot, except those that this node knows to be removed.
	 */
	private static List<ProcessRecord> present(SlotReply reply, Map<String, Long> removed) {
		List<ProcessRecord> records = new ArrayList<>(reply.records());
		records.removeIf((record) -> removed.getOrDefault(record.id(), 0L) == record.incarnation());
		return records;
	}

	/**
	 * Return the records that this node must write to a directory slot for the processes
	 * that it runs. A record must be written if the slot lacks it, or assigns the process
	 * to this node under a different epoch.
	 * @param records the records that the slot currently has
	 * @param replacing the ids of the records that also replace any other assignment
	 */
	private List<ProcessRecord> running(int slot, List<ProcessRecord> records, Set<String> replacing) {
		String local = this.context.node().id();
		Map<String, ProcessRecord> there = new HashMap<>();
		records.forEach((record) -> there.put(record.id(), record));
		List<ProcessRecord> here = new ArrayList<>();
		for (RegistryChange known : this.registry.snapshot(slot)) {
			ProcessRecord record = known.record();
			ProcessRecord current = there.get(known.id());
			Assignment assignment = this.supervisor.assignment(ReplicaId.process(known.id()));
			if (record != null && replacing.contains(known.id())
					&& (current == null || !current.hasSameAssignmentAs(record))) {
				here.add(record);
			}
			else if (record != null && InstanceCheck.of(assignment, record, local) == InstanceCheck.CURRENT
					&& (current == null || (current.node().equals(local) && current.epoch() != record.epoch()))) {
				here.add(record);
			}
		}
		return here;
	}

}
