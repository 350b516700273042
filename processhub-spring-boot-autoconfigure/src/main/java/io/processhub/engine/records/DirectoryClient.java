/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.records;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;

import org.springframework.util.Assert;

import io.processhub.cluster.Directory;
import io.processhub.cluster.Membership;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotCommand;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.SlotReply;
import io.processhub.directory.SlotReply.Outcome;
import io.processhub.directory.Slots;
import io.processhub.registry.Registry;

/**
 * Sends changes and queries for many ids to the directory, with one command for each
 * slot.
 */
public final class DirectoryClient {

	private final Directory directory;

	private final Registry registry;

	private final Membership membership;

	/**
	 * The member id that this node had when the registry was last loaded. The member id
	 * changes when a network partition heals and this node joins the other side. From
	 * then until the registry is reloaded, the registry does not reflect the directory,
	 * so this node must not change the directory.
	 */
	private volatile String memberIdAtLastLoad;

	private volatile int generation;

	public DirectoryClient(Directory directory, Registry registry, Membership membership, String initialMember) {
		this.directory = directory;
		this.registry = registry;
		this.membership = membership;
		this.memberIdAtLastLoad = initialMember;
	}

	/**
	 * Record that the registry has been reloaded.
	 * @param member the member id that this node had during the reload
	 */
	public void markLoaded(String member) {
		this.generation++;
		this.memberIdAtLastLoad = member;
	}

	/**
	 * Return a counter that increases whenever the registry is reloaded after a network
	 * partition has healed. Pass it to {@link #isCurrent} later to check whether replies
	 * of the directory are still valid.
	 */
	public int generation() {
		return this.generation;
	}

	/**
	 * Return whether earlier replies of the directory are still valid. They become
	 * invalid when this node joins another side of a network partition.
	 * @param generation the value that {@link #generation} returned before those replies
	 */
	public boolean isCurrent(int generation) {
		return this.generation == generation && this.memberIdAtLastLoad.equals(this.membership.local());
	}

	/**
	 * Apply changes to the directory. All changes of one id are applied atomically.
	 * @return the reply to the last change of each id
	 */
	public CompletionStage<Map<String, RecordReply>> change(Collection<? extends SlotOperation> operations) {
		return change(operations, false);
	}

	/**
	 * Apply changes to the directory. All changes of one id are applied atomically.
	 * @param backedUp whether to fail unless all backups are known to have the changes
	 * @return the reply to the last change of each id
	 */
	public CompletionStage<Map<String, RecordReply>> change(Collection<? extends SlotOperation> operations,
			boolean backedUp) {
		Map<Integer, List<SlotOperation>> bySlot = group(operations, SlotOperation::id);
		Map<Integer, SlotCommand> commands = new HashMap<>();
		String known = this.memberIdAtLastLoad;
		bySlot.forEach((slot, changes) -> commands.put(slot,
				new SlotCommand.Change(this.registry.revision(slot), known, changes)));
		return checked(backedUp ? this.directory.executeBackedUp(commands) : this.directory.execute(commands))
			.thenApply((replies) -> {
				Map<String, RecordReply> repliesById = new HashMap<>(operations.size() * 2);
				bySlot.forEach((slot, changes) -> putAll(repliesById, changes.stream().map(SlotOperation::id).toList(),
						reply(replies, slot)));
				return repliesById;
			});
	}

	/**
	 * Restore the records of processes that run here and whose assignments the directory
	 * has lost.
	 * @param member the current member id of this node
	 * @return the replies by process id
	 */
	public CompletionStage<Map<String, RecordReply>> rejoin(Collection<ProcessRecord> records, String member) {
		return rejoin(group(records, ProcessRecord::id), Map.of(), Set.of(), member);
	}

	/**
	 * Merge this node's knowledge into the directory after a network partition has healed
	 * and this node has joined the other side. This adds the processes that run here, and
	 * the removals that this node knows of.
	 * @param bySlot the processes, for every slot
	 * @param removed the removed incarnations, by slot and process id
	 * @param authoritative the ids of the records that replace those of the directory
	 * @param member the current member id of this node
	 * @return the replies by process id
	 */
	public CompletionStage<Map<String, RecordReply>> rejoin(Map<Integer, List<ProcessRecord>> bySlot,
			Map<Integer, Map<String, Long>> removed, Set<String> authoritative, String member) {
		Map<Integer, SlotCommand> commands = new HashMap<>();
		bySlot.forEach((slot, records) -> commands.put(slot,
				new SlotCommand.Rejoin(this.registry.revision(slot), member, records,
						removed.getOrDefault(slot, Map.of()),
						records.stream().map(ProcessRecord::id).filter(authoritative::contains).toList())));
		return this.directory.execute(commands).thenApply((replies) -> {
			Map<String, RecordReply> repliesById = new HashMap<>();
			bySlot.forEach((slot, records) -> putAll(repliesById, records.stream().map(ProcessRecord::id).toList(),
					reply(replies, slot)));
			return repliesById;
		});
	}

	private static void putAll(Map<String, RecordReply> repliesById, List<String> ids, SlotReply reply) {
		for (int i = 0; i < ids.size(); i++) {
			repliesById.put(ids.get(i),
					new RecordReply(reply.outcomes().get(i), reply.revision(), reply.incompleteUpToRevision()));
		}
	}

	/**
	 * Read the records of processes.
	 * @return the replies by process id
	 */
	public CompletionStage<Map<String, RecordReply>> read(Collection<String> ids) {
		return read(ids, Set.of());
	}

	/**
	 * Read the records of processes, and also fetch the state of those that are about to
	 * start.
	 * @param starting the ids of the processes that are about to start. Their records
	 * carry the state that a move has handed over, or else the last checkpoint
	 * @return the replies by process id
	 */
	public CompletionStage<Map<String, RecordReply>> read(Collection<String> ids, Set<String> starting) {
		Map<Integer, List<String>> bySlot = group(ids, Function.identity());
		Map<Integer, SlotCommand> commands = new HashMap<>();
		bySlot.forEach((slot, members) -> {
			List<String> withState = members.stream().filter(starting::contains).toList();
			commands.put(slot, withState.isEmpty() ? new SlotCommand.Read(members)
					: new SlotCommand.ReadWithCheckpoints(members, withState));
		});
		return execute(commands).thenApply((replies) -> {
			Map<String, RecordReply> repliesById = new HashMap<>(ids.size() * 2);
			bySlot.forEach((slot, members) -> {
				SlotReply reply = reply(replies, slot);
				members.forEach((id) -> repliesById.put(id, new RecordReply(new Outcome(false, 0, 0, null, null),
						reply.revision(), reply.incompleteUpToRevision())));
				reply.records()
					.forEach((record) -> repliesById.put(record.id(),
							new RecordReply(
									new Outcome(true, record.epoch(), record.revision(), record.handover(), record),
									reply.revision(), reply.incompleteUpToRevision())));
			});
			return repliesById;
		});
	}

	/**
	 * Return those of the given incarnations of a process for which the directory has a
	 * tombstone.
	 */
	public CompletionStage<List<Long>> removed(String id, List<Long> incarnations) {
		int slot = Slots.of(id);
		return execute(Map.of(slot, new SlotCommand.ReadRemoved(id, incarnations))).thenApply((replies) -> {
			List<Outcome> outcomes = reply(replies, slot).outcomes();
			return IntStream.range(0, incarnations.size())
				.filter((i) -> outcomes.get(i).done())
				.mapToObj(incarnations::get)
				.toList();
		});
	}

	/**
	 * Send the same query to several slots.
	 * @return the replies by slot
	 */
	public CompletionStage<Map<Integer, SlotReply>> ask(Collection<Integer> slots, SlotCommand query) {
		return execute(toAll(slots, query));
	}

	/**
	 * Return the slots that this member owns.
	 */
	List<Integer> ownedSlots() {
		return this.directory.ownedSlots();
	}

	/**
	 * Return whether the slot of a process currently has an owner. If not, requests wait
	 * until the directory has replaced the departed member.
	 */
	public boolean isReady(String id) {
		return this.directory.isOwned(Slots.of(id));
	}

	/**
	 * Read the whole directory. Unlike other reads, this also works when this node has
	 * just rejoined the cluster after a network partition and has not reloaded its
	 * registry yet.
	 * @return the replies by slot
	 */
	public CompletionStage<Map<Integer, SlotReply>> readAllUnchecked() {
		return this.directory.execute(toAll(Slots.all(), new SlotCommand.ReadAll()));
	}

	private static Map<Integer, SlotCommand> toAll(Collection<Integer> slots, SlotCommand query) {
		Map<Integer, SlotCommand> commands = new HashMap<>();
		slots.forEach((slot) -> commands.put(slot, query));
		return commands;
	}

	private CompletionStage<Map<Integer, SlotReply>> execute(Map<Integer, SlotCommand> commands) {
		return checked(this.directory.execute(commands));
	}

	private CompletionStage<Map<Integer, SlotReply>> checked(CompletionStage<Map<Integer, SlotReply>> execution) {
		return execution.thenApply((replies) -> {
			// Reject the replies if this node has just rejoined after a network
			// partition, because the directory does not know the processes of this node
			// yet
			Assert.state(this.memberIdAtLastLoad.equals(this.membership.local()),
					"This node has just rejoined the cluster after a network partition and has not caught up yet");
			return replies;
		});
	}

	private static SlotReply reply(Map<Integer, SlotReply> replies, int slot) {
		SlotReply reply = replies.get(slot);
		if (reply == null) {
			throw new IllegalStateException("No reply from slot " + slot + " of the directory");
		}
		return reply;
	}

	static <T> Map<Integer, List<T>> group(Collection<? extends T> elements, Function<T, String> id) {
		Map<Integer, List<T>> bySlot = new HashMap<>();
		for (T element : elements) {
			bySlot.computeIfAbsent(Slots.of(id.apply(element)), (slot) -> new ArrayList<>()).add(element);
		}
		return bySlot;
	}

	/**
	 * The reply of the directory for one id.
	 *
	 * @param outcome the outcome of the change, or the record that was read
	 * @param slotRevision the revision of the slot when it replied
	 * @param incompleteUpToRevision the revision up to which the slot may lack records,
	 * because its data was once lost. A missing record with a later revision, up to
	 * {@code slotRevision}, was removed rather than lost
	 */
	public record RecordReply(Outcome outcome, long slotRevision, long incompleteUpToRevision) {

		public boolean done() {
			return this.outcome.done();
		}

		/**
		 * Return whether the directory has lost a record, rather than removed or replaced
		 * it.
		 * @param known the record in the registry of this node
		 * @return {@code true} if the slot has no record or an older one, and the
		 * revision of {@code known} is among those that the slot may have lost
		 */
		public boolean hasLost(ProcessRecord known) {
			ProcessRecord present = this.outcome.present();
			if (present != null) {
				// A known revision above slotRevision does not indicate a loss in this
				// case, because the registry may already have a change that was made
				// after this reply
				return present.revision() < known.revision() && known.revision() <= this.incompleteUpToRevision;
			}
			return known.revision() > this.slotRevision || known.revision() <= this.incompleteUpToRevision;
		}

	}

}
