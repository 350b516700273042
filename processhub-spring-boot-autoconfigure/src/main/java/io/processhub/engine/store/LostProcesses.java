/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.store;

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
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.ProcessState;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotCommand;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.SlotReply;
import io.processhub.directory.Slots;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.support.HubContext;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.store.StoredProcess;
import io.processhub.supervisor.ProcessType;

/**
 * Puts processes from the store back into the directory that this has lost: all of them
 * when all nodes were down, or those of slots whose members were lost together.
 *
 * @since 0.1.0
 */
public final class LostProcesses {

	private static final Log logger = LogFactory.getLog(LostProcesses.class);

	/**
	 * How long a slot without any processes is not looked at again.
	 */
	private static final long BLANK_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

	/**
	 * How many slots are read at a time.
	 */
	private static final int SLOTS = 16;

	private final HubContext context;

	private final Registry registry;

	private final DirectoryClient directory;

	private final Map<String, ProcessType> types;

	private final StoreRequests store;

	private final SpecForm specs;

	/**
	 * How far the slots had come when all that the store has of them was there.
	 */
	private final Map<Integer, Seen> seen = new ConcurrentHashMap<>();

	/**
	 * The slots of which it is being found out what they have lost, until that is done.
	 */
	private final Map<Integer, CompletableFuture<@Nullable Void>> reviews = new ConcurrentHashMap<>();

	public LostProcesses(HubContext context, Registry registry, DirectoryClient directory,
			Map<String, ProcessType> types, StoreRequests store) {
		this.context = context;
		this.registry = registry;
		this.directory = directory;
		this.types = types;
		this.store = store;
		this.specs = new SpecForm(types);
	}

	/**
	 * Put the processes back that only the store knows because all nodes were down. If
	 * others are up, they have done so, and what the directory has lost since then they
	 * know better.
	 * @param others whether there are nodes that take processes
	 * @return completes when the directory has them
	 */
	public CompletionStage<Void> restore(boolean others) {
		if (!this.store.isUsed()) {
			return CompletableFuture.completedStage(null);
		}
		if (others) {
			return this.directory.ask(Slots.all(), new SlotCommand.Digest()).thenAccept((replies) -> {
				remember(replies);
				// They may have just been lost. The store may be away, so this does not
				// wait
				restoreAll(blank(replies));
			});
		}
		return epochs(Slots.all()).thenCompose((epochs) -> {
			// New epochs must be higher than all that have ever been stored
			epochs.forEach(this.registry::reached);
			return epochs.isEmpty() ? CompletableFuture.<Set<Integer>>completedStage(Set.of())
					: this.directory.ask(epochs.keySet(), new SlotCommand.Digest()).thenApply(LostProcesses::blank);
		}).thenCompose((blank) -> restore(blank, false)).thenCompose((restored) -> remember(Slots.all()));
	}

	private CompletionStage<Map<Integer, Long>> epochs(Collection<Integer> slots) {
		return this.store.untilDone((store) -> store.epochs(this.context.hubId(), slots));
	}

	private static Set<Integer> blank(Map<Integer, SlotReply> replies) {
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
	 * Put back what slots have lost since this node has seen them, and what no other node
	 * may know.
	 * @param replies what the slots have just said, whatever they were asked
	 * @return completes when the directory has it, with whether anything was lost
	 */
	public CompletionStage<Boolean> restoreLost(Map<Integer, SlotReply> replies) {
		return restoreAll(replies.entrySet()
			.stream()
			.filter((reply) -> this.store.isUsed() && hasLost(reply.getKey(), seen(reply.getValue())))
			.map(Map.Entry::getKey)
			.collect(Collectors.toSet()));
	}

	private CompletionStage<Boolean> restoreAll(Set<Integer> slots) {
		CompletableFuture<@Nullable Void> review = new CompletableFuture<>();
		Set<Integer> lost = slots.stream()
			.filter((slot) -> this.reviews.putIfAbsent(slot, review) == null)
			.collect(Collectors.toSet());
		if (lost.isEmpty()) {
			return CompletableFuture.completedStage(false);
		}
		return epochs(lost).thenCompose((epochs) -> {
			epochs.forEach(this.registry::reached);
			return restore(epochs.keySet(), true);
		}).thenCompose((restored) -> remember(lost)).thenApply((remembered) -> true).whenComplete((done, failure) -> {
			this.reviews.keySet().removeAll(lost);
			review.complete(null);
		});
	}

	private Seen seen(SlotReply reply) {
		return new Seen(reply.revision(), reply.unsure(), this.context.now());
	}

	private boolean hasLost(Integer slot, Seen now) {
		Seen before = this.seen.getOrDefault(slot, Seen.NOTHING);
		return now.revision() < before.revision() || now.unsure() != before.unsure();
	}

	/**
	 * Look for a process in the store that the directory does not know, if it may be
	 * there.
	 * @param id the process id
	 * @param answer the answer of the directory
	 * @return completes when the directory has what it had lost; {@code null} if there is
	 * no such process
	 */
	public @Nullable CompletionStage<?> search(String id, DirectoryClient.Answer answer) {
		if (!this.store.isUsed()) {
			return null;
		}
		Integer slot = Slots.of(id);
		CompletableFuture<?> review = this.reviews.get(slot);
		if (review != null) {
			return review;
		}
		Seen now = new Seen(answer.slotRevision(), answer.unsure(), this.context.now());
		// One that has nothing may have lost all since it was looked at
		boolean blank = now.revision() == 0
				&& now.at() - this.seen.getOrDefault(slot, Seen.NOTHING).at() > BLANK_INTERVAL_NANOS;
		return (blank || hasLost(slot, now)) ? restoreAll(Set.of(slot)) : null;
	}

	/**
	 * Put the processes of some slots back.
	 * @param inUse whether the slots may have got some back already. These know better
	 * who has them: in the store that may be another side of the cluster, which is gone
	 */
	private CompletionStage<Void> restore(Collection<Integer> slots, boolean inUse) {
		return restore(new TreeSet<>(slots), 0, inUse);
	}

	private CompletionStage<Void> restore(NavigableSet<Integer> slots, int restored, boolean inUse) {
		if (slots.isEmpty()) {
			if (restored > 0) {
				logger.info("Hub '%s' found %d processes in the store, and starts them again"
					.formatted(this.context.hubId(), restored));
			}
			return CompletableFuture.completedStage(null);
		}
		int from = slots.first();
		NavigableSet<Integer> next = slots.headSet(from + SLOTS, false);
		int to = next.last();
		return this.store.untilDone((store) -> store.processes(this.context.hubId(), from, to))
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
				return this.directory.change(restores).thenCompose((answers) -> {
					int back = 0;
					for (SlotOperation restore : restores) {
						DirectoryClient.Answer answer = answers.get(restore.id());
						ProcessRecord record = ((SlotOperation.Restore) restore).record();
						ProcessRecord current = (answer != null && !answer.done()) ? answer.outcome().present()
								: record;
						if (current != null) {
							this.registry.apply(RegistryChange.of(current));
						}
						back += (answer != null && answer.done()) ? 1 : 0;
					}
					return restore(slots.tailSet(to, false), restored + back, inUse);
				});
			});
	}

	/**
	 * Return whether a process survives when all nodes are down. If its type is not
	 * stored any more, it would run again without its state.
	 */
	boolean isStored(ProcessRecord process) {
		ProcessType type = this.types.get(process.spec().type());
		return type == null || type.isStored();
	}

	CompletionStage<List<ProcessRecord>> missing(List<ProcessRecord> processes) {
		return this.directory.read(processes.stream().map(ProcessRecord::id).toList())
			.thenApply((answers) -> processes.stream().filter((process) -> {
				DirectoryClient.Answer answer = answers.get(process.id());
				return answer == null || !answer.done();
			}).toList());
	}

	/**
	 * Return the record of a process on a node that is gone. That of any node which knows
	 * better has a higher epoch.
	 */
	ProcessRecord record(StoredProcess process) {
		return new ProcessRecord(this.specs.read(process.id(), process.spec()), process.node(), process.incarnation(),
				process.epoch() - 1, process.epoch() - 1, ProcessState.RUNNING, 0, process.incarnation(), null);
	}

	/**
	 * How far a slot had come. It falls back when it is lost.
	 */
	private record Seen(long revision, long unsure, long at) {

		static final Seen NOTHING = new Seen(-1, -1, Long.MIN_VALUE / 2);

	}

}
