/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.ProcessState;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotCommand;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.SlotReply;
import io.processhub.directory.Slots;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.EscapingLog;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.store.StoredProcess;
import io.processhub.supervisor.definition.ProcessType;

/**
 * Restores directory records from the rows in the store. After a full cluster restart,
 * all records are restored. If a slot (a shard of the directory) was lost together with
 * its backups, only the records of that slot are restored.
 */
public final class DirectoryRestorer {

	private static final Log logger = EscapingLog.of(DirectoryRestorer.class);

	/**
	 * The minimum time between two searches of the store for the same empty slot.
	 */
	private static final long EMPTY_SLOT_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

	/**
	 * The maximum number of slots that one query reads.
	 */
	private static final int MAX_SLOTS_PER_QUERY = 16;

	private final HubContext context;

	private final Registry registry;

	private final DirectoryClient directory;

	private final Map<String, ProcessType> types;

	private final StoreRequests store;

	private final StoredSpecSerializer specs;

	/**
	 * The revision of each slot when it was last known to contain all of its stored
	 * processes.
	 */
	private final Map<Integer, SlotVersion> seen = new ConcurrentHashMap<>();

	/**
	 * The restores in progress, by slot.
	 */
	private final Map<Integer, CompletableFuture<@Nullable Void>> restoresInFlight = new ConcurrentHashMap<>();

	public DirectoryRestorer(HubContext context, Registry registry, DirectoryClient directory,
			Map<String, ProcessType> types, StoreRequests store) {
		this.context = context;
		this.registry = registry;
		this.directory = directory;
		this.types = types;
		this.store = store;
		this.specs = new StoredSpecSerializer(types);
	}

	/**
	 * Restore the directory records of the stored processes when this node starts. If
	 * other nodes are already running, they have done the full restore and detect later
	 * losses, so this node restores only the slots that are empty.
	 * @param others whether other nodes already accept processes
	 * @return completes when the directory has the records; does not wait for the store
	 * if other nodes are running
	 */
	public CompletionStage<Void> restore(boolean others) {
		if (!this.store.isUsed()) {
			return CompletableFuture.completedStage(null);
		}
		if (others) {
			return this.directory.ask(Slots.all(), new SlotCommand.Digest()).thenAccept((replies) -> {
				remember(replies);
				// Restore the empty slots, because their data may just have been lost. Do
				// not wait for the result, because the store may be unavailable
				restoreAll(emptySlots(replies));
			});
		}
		return epochs(Slots.all()).thenCompose((epochs) -> {
			// Epochs are issued from the revision of a slot. Raise each revision to the
			// slot's highest epoch in the store, so that new epochs are higher
			epochs.forEach(this.registry::advanceRevision);
			return epochs.isEmpty() ? CompletableFuture.<Set<Integer>>completedStage(Set.of())
					: this.directory.ask(epochs.keySet(), new SlotCommand.Digest())
						.thenApply(DirectoryRestorer::emptySlots);
		}).thenCompose((blank) -> restore(blank, false)).thenCompose((restored) -> remember(Slots.all()));
	}

	private CompletionStage<Map<Integer, Long>> epochs(Collection<Integer> slots) {
		return this.store.retryUntilDone((store) -> store.epochs(this.context.hubId(), slots));
	}

	private static Set<Integer> emptySlots(Map<Integer, SlotReply> replies) {
		return replies.entrySet()
			.stream()
			.filter((reply) -> reply.getValue().revision() == 0)
			.map(Map.Entry::getKey)
			.collect(Collectors.toSet());
	}

	private CompletionStage<Void> remember(Collection<Integer> slots) {
		return this.directory.ask(slots, new SlotCommand.Digest())
			.thenAccept(this::remember)
			.exceptionally((failure) -> null);
	}

	private void remember(Map<Integer, SlotReply> replies) {
		replies.forEach((slot, reply) -> this.seen.put(slot, seen(reply)));
	}

	/**
	 * Restore the records of the directory slots that have lost data since this node last
	 * saw them. The records are read from the store, because it may have processes that
	 * are no longer in the registry of any node.
	 * @param replies recent replies to any directory command, by slot, which carry the
	 * revisions of the slots
	 * @return completes when the directory has the records, with whether any slot needed
	 * a restore
	 */
	public CompletionStage<Boolean> restoreLost(Map<Integer, SlotReply> replies) {
		return restoreAll(replies.entrySet()
			.stream()
			.filter((reply) -> this.store.isUsed() && hasLost(reply.getKey(), seen(reply.getValue())))
			.map(Map.Entry::getKey)
			.collect(Collectors.toSet()));
	}

	private CompletionStage<Boolean> restoreAll(Set<Integer> slots) {
		CompletableFuture<@Nullable Void> inFlight = new CompletableFuture<>();
		Set<Integer> lost = slots.stream()
			.filter((slot) -> this.restoresInFlight.putIfAbsent(slot, inFlight) == null)
			.collect(Collectors.toSet());
		if (lost.isEmpty()) {
			return CompletableFuture.completedStage(false);
		}
		return epochs(lost).thenCompose((epochs) -> {
			epochs.forEach(this.registry::advanceRevision);
			return restore(epochs.keySet(), true);
		}).thenCompose((restored) -> remember(lost)).thenApply((remembered) -> true).whenComplete((done, failure) -> {
			this.restoresInFlight.keySet().removeAll(lost);
			inFlight.complete(null);
		});
	}

	private SlotVersion seen(SlotReply reply) {
		return new SlotVersion(reply.revision(), reply.incompleteUpToRevision(), this.context.now());
	}

	private boolean hasLost(Integer slot, SlotVersion now) {
		SlotVersion before = this.seen.getOrDefault(slot, SlotVersion.NOTHING);
		return now.revision() < before.revision() || now.incompleteUpToRevision() != before.incompleteUpToRevision();
	}

	/**
	 * Search the store for a process that the directory does not know, if its slot may
	 * have lost data.
	 * @param reply the reply in which the directory did not find the process
	 * @return completes when the slot has been restored; {@code null} if the slot is
	 * intact, so that the process does not exist
	 */
	public @Nullable CompletionStage<?> search(String id, DirectoryClient.RecordReply reply) {
		if (!this.store.isUsed()) {
			return null;
		}
		Integer slot = Slots.of(id);
		CompletableFuture<?> inFlight = this.restoresInFlight.get(slot);
		if (inFlight != null) {
			return inFlight;
		}
		SlotVersion now = new SlotVersion(reply.slotRevision(), reply.incompleteUpToRevision(), this.context.now());
		// Revision 0 does not show whether the slot has stayed empty, or was filled and
		// then lost since the last search. So search the store again for such a slot, at
		// most once per interval
		boolean blank = now.revision() == 0
				&& now.at() - this.seen.getOrDefault(slot, SlotVersion.NOTHING).at() > EMPTY_SLOT_INTERVAL_NANOS;
		return (blank || hasLost(slot, now)) ? restoreAll(Set.of(slot)) : null;
	}

	/**
	 * Restore the directory records of the stored processes in the given slots.
	 * @param inUse whether the slots may already contain records. If so, only missing
	 * records are restored, because a row may be outdated: for example, it may name a
	 * node from the other side of a healed network partition
	 */
	private CompletionStage<Void> restore(Collection<Integer> slots, boolean inUse) {
		return restore(new TreeSet<>(slots), 0, inUse);
	}

	private CompletionStage<Void> restore(NavigableSet<Integer> slots, int restored, boolean inUse) {
		if (slots.isEmpty()) {
			if (restored > 0) {
				logger.info("Hub '%s' found %d processes in the store that were active, and recovers them"
					.formatted(this.context.hubId(), restored));
			}
			return CompletableFuture.completedStage(null);
		}
		int from = slots.first();
		NavigableSet<Integer> next = slots.headSet(from + MAX_SLOTS_PER_QUERY, false);
		int to = next.last();
		return this.store.retryUntilDone((store) -> store.processes(this.context.hubId(), from, to))
			.thenCompose((processes) -> {
				List<ProcessRecord> wanted = processes.stream()
					.filter((process) -> next.contains(Slots.of(process.id())))
					.map(this::record)
					.filter(this::isStored)
					.toList();
				return inUse ? missing(wanted) : CompletableFuture.completedStage(wanted);
			})
			.thenCompose((missing) -> {
				List<SlotOperation> restores = missing.stream().<SlotOperation>map(SlotOperation.Restore::new).toList();
				return this.directory.change(restores).thenCompose((replies) -> {
					int back = 0;
					for (SlotOperation restore : restores) {
						DirectoryClient.RecordReply reply = replies.get(restore.id());
						ProcessRecord record = ((SlotOperation.Restore) restore).record();
						ProcessRecord current = (reply != null && !reply.done()) ? reply.outcome().present() : record;
						if (current != null) {
							this.registry.apply(RegistryChange.of(current));
						}
						back += (reply != null && reply.done()) ? 1 : 0;
					}
					return restore(slots.tailSet(to, false), restored + back, inUse);
				});
			});
	}

	/**
	 * Return whether a process should be restored. If its type is no longer stored, it is
	 * skipped, because it would restart without its state.
	 */
	boolean isStored(ProcessRecord process) {
		ProcessType type = this.types.get(process.spec().type());
		return type == null || type.isStored();
	}

	CompletionStage<List<ProcessRecord>> missing(List<ProcessRecord> processes) {
		return this.directory.read(processes.stream().map(ProcessRecord::id).toList())
			.thenApply((replies) -> processes.stream().filter((process) -> {
				DirectoryClient.RecordReply reply = replies.get(process.id());
				return reply == null || !reply.done();
			}).toList());
	}

	/**
	 * Create a directory record from a row, assigned to the node that last ran the
	 * process. The epoch of the record is one below that of the row, so that the record
	 * of any node that still knows the process takes precedence.
	 */
	ProcessRecord record(StoredProcess process) {
		return new ProcessRecord(this.specs.read(process.id(), process.spec()), process.node(), process.incarnation(),
				process.epoch() - 1, process.epoch() - 1, ProcessState.RUNNING, 0, process.incarnation(), null);
	}

	/**
	 * The revision of a directory slot at the time {@code at}. Revisions only grow, so a
	 * lower revision later on means that the slot has lost its data.
	 */
	private record SlotVersion(long revision, long incompleteUpToRevision, long at) {

		static final SlotVersion NOTHING = new SlotVersion(-1, -1, Long.MIN_VALUE / 2);

	}

}
