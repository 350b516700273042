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
 *
 * @since 0.1.0
 */
public final class DirectoryClient {

	private final Directory directory;

	private final Registry registry;

	private final Membership membership;

	/**
	 * The member that this node was when the registry was filled. After a merge of two
	 * sides it is another: until the registry is filled again, this node knows nothing of
	 * the directory, and changes nothing there.
	 */
	private volatile String witness;

	private volatile int lineage;

	public DirectoryClient(Directory directory, Registry registry, Membership membership) {
		this.directory = directory;
		this.registry = registry;
		this.membership = membership;
		this.witness = membership.local();
	}

	/**
	 * Note that the registry was filled again.
	 * @param member the member that this node was
	 */
	public void witness(String member) {
		this.lineage++;
		this.witness = member;
	}

	/**
	 * Return the present lineage of the directory, to check later whether its answers are
	 * still valid.
	 * @return the lineage
	 */
	public int lineage() {
		return this.lineage;
	}

	/**
	 * Return whether earlier answers of the directory are still valid. They are not once
	 * this node has joined another side of the cluster.
	 * @param lineage what {@link #lineage} returned then
	 * @return whether they are valid
	 */
	public boolean isCurrent(int lineage) {
		return this.lineage == lineage && this.witness.equals(this.membership.local());
	}

	/**
	 * Carry out changes. All changes of one id are one step.
	 * @param operations the changes
	 * @return the answers, for each id that of its last change
	 */
	public CompletionStage<Map<String, Answer>> change(Collection<? extends SlotOperation> operations) {
		return change(operations, false);
	}

	/**
	 * Carry out changes. All changes of one id are one step.
	 * @param operations the changes
	 * @param backedUp whether to fail unless all backups are known to have the changes
	 * @return the answers, for each id that of its last change
	 */
	public CompletionStage<Map<String, Answer>> change(Collection<? extends SlotOperation> operations,
			boolean backedUp) {
		Map<Integer, List<SlotOperation>> bySlot = group(operations, SlotOperation::id);
		Map<Integer, SlotCommand> commands = new HashMap<>();
		String known = this.witness;
		bySlot.forEach((slot, changes) -> commands.put(slot,
				new SlotCommand.Change(this.registry.revision(slot), known, changes)));
		return checked(backedUp ? this.directory.executeBackedUp(commands) : this.directory.execute(commands))
			.thenApply((replies) -> {
				Map<String, Answer> answers = new HashMap<>(operations.size() * 2);
				bySlot.forEach((slot, changes) -> putAll(answers, changes.stream().map(SlotOperation::id).toList(),
						reply(replies, slot)));
				return answers;
			});
	}

	/**
	 * Restore the records of processes that run here and whose assignments the slots have
	 * lost.
	 * @param records the processes
	 * @param member the member that this node is now
	 * @return the answers by process id
	 */
	public CompletionStage<Map<String, Answer>> rejoin(Collection<ProcessRecord> records, String member) {
		return rejoin(group(records, ProcessRecord::id), Map.of(), member);
	}

	/**
	 * Add the processes that run here, and the removals of the former side, to the
	 * directory of another side of the cluster.
	 * @param bySlot the processes, for every slot
	 * @param removed the incarnations that were removed, by process id and slot
	 * @param member the member that this node is now
	 * @return the answers by process id
	 */
	public CompletionStage<Map<String, Answer>> rejoin(Map<Integer, List<ProcessRecord>> bySlot,
			Map<Integer, Map<String, Long>> removed, String member) {
		Map<Integer, SlotCommand> commands = new HashMap<>();
		bySlot.forEach((slot, records) -> commands.put(slot, new SlotCommand.Rejoin(this.registry.revision(slot),
				member, records, removed.getOrDefault(slot, Map.of()))));
		return this.directory.execute(commands).thenApply((replies) -> {
			Map<String, Answer> answers = new HashMap<>();
			bySlot.forEach((slot, records) -> putAll(answers, records.stream().map(ProcessRecord::id).toList(),
					reply(replies, slot)));
			return answers;
		});
	}

	private static void putAll(Map<String, Answer> answers, List<String> ids, SlotReply reply) {
		for (int i = 0; i < ids.size(); i++) {
			answers.put(ids.get(i), new Answer(reply.outcomes().get(i), reply.revision(), reply.unsure()));
		}
	}

	/**
	 * Read records.
	 * @param ids the process ids
	 * @return the answers by process id
	 */
	public CompletionStage<Map<String, Answer>> read(Collection<String> ids) {
		return read(ids, Set.of());
	}

	/**
	 * Read records, some of them with the state that a new instance starts with.
	 * @param ids the process ids
	 * @param starting the ids whose records get the last checkpoint as their handover
	 * state, unless they have one
	 * @return the answers by process id
	 */
	public CompletionStage<Map<String, Answer>> read(Collection<String> ids, Set<String> starting) {
		Map<Integer, List<String>> bySlot = group(ids, Function.identity());
		Map<Integer, SlotCommand> commands = new HashMap<>();
		bySlot.forEach((slot, members) -> {
			List<String> withState = members.stream().filter(starting::contains).toList();
			commands.put(slot, withState.isEmpty() ? new SlotCommand.Read(members)
					: new SlotCommand.ReadWithCheckpoints(members, withState));
		});
		return execute(commands).thenApply((replies) -> {
			Map<String, Answer> answers = new HashMap<>(ids.size() * 2);
			bySlot.forEach((slot, members) -> {
				SlotReply reply = reply(replies, slot);
				members.forEach((id) -> answers.put(id,
						new Answer(new Outcome(false, 0, 0, null, null), reply.revision(), reply.unsure())));
				reply.records()
					.forEach((record) -> answers.put(record.id(),
							new Answer(new Outcome(true, record.epoch(), record.revision(), record.handover(), record),
									reply.revision(), reply.unsure())));
			});
			return answers;
		});
	}

	/**
	 * Find out which incarnations of a process were removed.
	 * @param id the process id
	 * @param incarnations the incarnations in question
	 * @return the incarnations whose removal the directory remembers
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
	 * @param slots the slots
	 * @param question the query
	 * @return the replies by slot
	 */
	public CompletionStage<Map<Integer, SlotReply>> ask(Collection<Integer> slots, SlotCommand question) {
		return execute(toAll(slots, question));
	}

	/**
	 * Return the slots whose owner this member is.
	 */
	List<Integer> ownedSlots() {
		return this.directory.ownedSlots();
	}

	/**
	 * Return whether the directory can answer about a process now, rather than when it
	 * has replaced a member that is gone.
	 * @param id the process id
	 * @return whether it can
	 */
	public boolean isReady(String id) {
		return this.directory.isOwned(Slots.of(id));
	}

	/**
	 * Read the whole directory, regardless of what this node knows of it.
	 * @return the replies by slot
	 */
	public CompletionStage<Map<Integer, SlotReply>> readAnew() {
		return this.directory.execute(toAll(Slots.all(), new SlotCommand.ReadAll()));
	}

	private static Map<Integer, SlotCommand> toAll(Collection<Integer> slots, SlotCommand question) {
		Map<Integer, SlotCommand> commands = new HashMap<>();
		slots.forEach((slot) -> commands.put(slot, question));
		return commands;
	}

	private CompletionStage<Map<Integer, SlotReply>> execute(Map<Integer, SlotCommand> commands) {
		return checked(this.directory.execute(commands));
	}

	private CompletionStage<Map<Integer, SlotReply>> checked(CompletionStage<Map<Integer, SlotReply>> execution) {
		return execution.thenApply((replies) -> {
			// What another side says of what runs here is not to be acted on
			Assert.state(this.witness.equals(this.membership.local()),
					"This node has just joined another side of the cluster, and has not caught up with it yet");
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

	private static <T> Map<Integer, List<T>> group(Collection<? extends T> elements, Function<T, String> id) {
		Map<Integer, List<T>> bySlot = new HashMap<>();
		for (T element : elements) {
			bySlot.computeIfAbsent(Slots.of(id.apply(element)), (slot) -> new ArrayList<>()).add(element);
		}
		return bySlot;
	}

	/**
	 * The answer of the directory about an id.
	 *
	 * @param outcome the outcome of the change, or the record that was read
	 * @param slotRevision the revision of the slot: what is missing there was removed by
	 * then, unless it is unsure
	 * @param unsure the revision up to which the slot may lack records, because it was
	 * lost once
	 */
	public record Answer(Outcome outcome, long slotRevision, long unsure) {

		public boolean done() {
			return this.outcome.done();
		}

		/**
		 * Return whether the directory has lost a record, rather than removed or replaced
		 * it.
		 * @param known the record in the registry of this node
		 * @return whether the slot may have lost that revision, and has either no record
		 * or an older one
		 */
		public boolean hasLost(ProcessRecord known) {
			ProcessRecord present = this.outcome.present();
			if (present != null) {
				// A higher revision than that of the slot may stem from a later change
				return present.revision() < known.revision() && known.revision() <= this.unsure;
			}
			return known.revision() > this.slotRevision || known.revision() <= this.unsure;
		}

	}

}
