/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.processhub.directory.Slots;
import io.processhub.simulation.Coverage.Check;

/**
 * Checks the history of {@code CLUSTER} and {@code STORE} processes. Each reply contains
 * the messages that its process has applied. Once a caller has seen a message, it must be
 * in every reply to a later call (D8), in the state of every later instance (D3) and in
 * the last state (D1, or D9 for {@code CLUSTER} under a quorum), and it must not be
 * applied again (D4).
 * <p>
 * Under a quorum, and with {@code STORE}, a process has one history. Otherwise each side
 * of a partition has its own, and a merge keeps the history of the larger side.
 */
final class AnsweredCalls {

	private final SimulatedCluster cluster;

	private final SimulationPlan plan;

	private final Ledger ledger;

	/**
	 * The messages that callers have seen, by process id.
	 */
	private final Map<String, Map<Long, Observation>> observed = new TreeMap<>();

	/**
	 * The time up to which calls are ignored, by process id.
	 */
	private final Map<String, Long> ignoredUntil = new HashMap<>();

	/**
	 * The processes whose newest state may be a copy in memory because the database was
	 * unavailable.
	 */
	private final Set<String> unstored = new HashSet<>();

	/**
	 * The messages that were in a state that was passed to {@code mergeState}, which does
	 * not merge the deduplication table.
	 */
	private final Set<Long> merged = new HashSet<>();

	AnsweredCalls(SimulatedCluster cluster, Ledger ledger) {
		this.cluster = cluster;
		this.plan = cluster.plan();
		this.ledger = ledger;
	}

	/**
	 * Check a reply, and expect its content from now on.
	 * @param sent when the call was sent, in nanoseconds
	 */
	void replied(String id, long message, long sent, @Nullable Object result) {
		if (!(result instanceof Reply reply)) {
			return;
		}
		boolean checked = isChecked(id, sent, reply);
		coverage().count(Check.FRESH, checked);
		boolean change = !SimulatedTwin.isRead(message);
		if (change) {
			coverage().occurred(Check.DURABLE);
			coverage().count(Check.APPLIED_ONCE, !this.ledger.isExempt(id) && !this.merged.contains(message));
		}
		if (!checked) {
			return;
		}
		Map<Long, Observation> missing = expected(id, reply.side());
		missing.values().removeIf((observation) -> observation.sides.get(history(reply.side())) >= sent);
		reply.messages().forEach(missing::remove);
		if (!missing.isEmpty()) {
			boolean stale = missing.values().stream().allMatch((each) -> each.reply.instance() > reply.instance());
			this.ledger.violated(stale ? "D8" : durabilityInvariant(),
					"%s on %s, epoch %d, replied to a call of %d ms without the acknowledged messages %s".formatted(id,
							reply.member().name(), reply.epoch(), sent / 1_000_000, missing));
		}
		Map<Long, Observation> observations = this.observed.computeIfAbsent(id, (key) -> new TreeMap<>());
		for (long each : reply.messages()) {
			Observation observation = observations.computeIfAbsent(each, (key) -> new Observation(reply));
			boolean first = observation.sides.putIfAbsent(history(reply.side()), this.cluster.world().now()) == null;
			if (first && !change) {
				observation.onlyReadFrom.put(reply.side(), reply.member());
			}
			else if (change || observation.onlyReadFrom.get(reply.side()) != reply.member()) {
				observation.onlyReadFrom.remove(reply.side());
			}
			observation.answered |= change && each == message;
		}
	}

	private boolean isChecked(String id, long sent, Reply reply) {
		return !this.ledger.isExempt(id) && sent > this.ignoredUntil.getOrDefault(id, -1L)
				&& history(reply.side()) == history(reply.member().side());
	}

	private Object history(SimulatedSide side) {
		return this.plan.hasOneHistory() ? this : side;
	}

	private Map<Long, Observation> expected(String id, SimulatedSide side) {
		Map<Long, Observation> expected = new TreeMap<>(this.observed.getOrDefault(id, Map.of()));
		expected.values().removeIf((observation) -> !observation.sides.containsKey(history(side)));
		return expected;
	}

	private String durabilityInvariant() {
		return (this.plan.hasQuorum() && !this.plan.isStored()) ? "D9" : "D1";
	}

	private Coverage coverage() {
		return this.ledger.coverage();
	}

	/**
	 * Return whether a caller has seen a message, and no limit allows that it is lost.
	 */
	boolean isExpected(String id, long message) {
		return this.observed.getOrDefault(id, Map.of()).containsKey(message);
	}

	/**
	 * Return the ids of the processes of which a caller has seen a message.
	 */
	Set<String> processes() {
		Set<String> ids = new TreeSet<>(this.observed.keySet());
		ids.removeIf((id) -> this.observed.get(id).isEmpty());
		return ids;
	}

	/**
	 * Check the initial state of an instance.
	 * @param restart whether the process had an instance before
	 */
	void started(Ledger.Entry instance, boolean restart) {
		if (this.plan.hasMixedDurability() && this.cluster.isDivided()) {
			// The STORE nodes of all sides share a row, and the CLUSTER nodes do not
			this.ledger.exempt(instance.id());
		}
		boolean checked = !this.ledger.isExempt(instance.id()) && (this.plan.hasOneHistory() || !instance.isLeftOver());
		if (restart) {
			coverage().count(Check.RESTORED, checked);
		}
		if (checked) {
			// A successor may already be running if the node of the instance was paused
			checkState(instance, (reply) -> reply.epoch() <= instance.epoch());
		}
	}

	/**
	 * Check the last state of a process that is about to be stopped.
	 */
	void stopping(Ledger.Entry instance) {
		if (!instance.isLeftOver()) {
			checkState(instance, (reply) -> reply.instance() <= instance.number() && reply.epoch() <= instance.epoch())
				.forEach(this::countAsDurable);
		}
	}

	/**
	 * Check that the state of an instance has the messages of some replies.
	 * @return the messages that were checked
	 */
	private Collection<Observation> checkState(Ledger.Entry instance, Predicate<Reply> replies) {
		Map<Long, Observation> expected = expected(instance.id(), instance.member().side());
		expected.values().removeIf((observation) -> !replies.test(observation.reply));
		Map<Long, Observation> missing = new TreeMap<>(expected);
		missing.keySet().removeAll(instance.messages());
		if (!missing.isEmpty()) {
			this.ledger.violated(durabilityInvariant(), "%s on %s, epoch %d, lacks the acknowledged messages %s"
				.formatted(instance.id(), instance.member().name(), instance.epoch(), missing));
		}
		return expected.values();
	}

	/**
	 * Check the last state of a process at the end of a run.
	 * @param result the reply to a read, or {@code null} if there was none
	 */
	void lastRead(String id, @Nullable Object result) {
		Map<Long, Observation> missing = new TreeMap<>(this.observed.getOrDefault(id, Map.of()));
		missing.values().forEach(this::countAsDurable);
		if (result instanceof Reply reply) {
			reply.messages().forEach(missing::remove);
		}
		if (!missing.isEmpty()) {
			this.ledger.violated(durabilityInvariant(), "%s %s in the end: the acknowledged messages %s are lost"
				.formatted(id, (result != null) ? "has an older state" : "does not reply", missing));
		}
	}

	private void countAsDurable(Observation observation) {
		if (observation.answered) {
			observation.answered = false;
			coverage().checked(Check.DURABLE);
		}
	}

	void appliedTwice(String id, long message) {
		if (!this.ledger.isExempt(id) && !this.merged.contains(message)) {
			this.ledger.violated("D4", "%s has applied message %d twice".formatted(id, message));
		}
	}

	void stateMerged(Set<Long> messages) {
		this.merged.addAll(messages);
	}

	/**
	 * Expect nothing of the calls that a process has received so far.
	 */
	void forget(String id) {
		this.ignoredUntil.put(id, this.cluster.world().now());
		this.observed.remove(id);
	}

	void forked(SimulatedSide side, SimulatedSide fork) {
		this.observed.values().forEach((observations) -> observations.values().forEach((observation) -> {
			Long since = observation.sides.get(side);
			if (since != null) {
				observation.sides.put(fork, since);
			}
		}));
		List.copyOf(this.unstored).forEach(this.ledger::exempt);
	}

	/**
	 * Record that a side has merged into another one, or has lost all its members.
	 */
	void dissolved(SimulatedSide side) {
		this.observed.keySet().forEach((id) -> drop(id, side));
	}

	/**
	 * Record that a side has lost both copies of the directory slot of a process.
	 */
	void slotLost(String id, SimulatedSide side) {
		if (!this.plan.hasOneHistory()) {
			this.ignoredUntil.put(id, this.cluster.world().now());
			drop(id, side);
		}
		else if (this.unstored.contains(id)) {
			this.ledger.exempt(id);
		}
	}

	/**
	 * Record that a member has crashed during a merge, before delivering its copy of a
	 * slot that its new side had lost. A read saves nothing, so the side still lacks the
	 * messages that callers have only read from that member.
	 */
	void returningSlotLost(int slot, SimulatedMember member) {
		for (String id : this.observed.keySet()) {
			if (!this.plan.hasOneHistory() && Slots.of(id) == slot && !member.side().hasState(id)) {
				drop(id, member.side(), (observation) -> observation.onlyReadFrom.get(member.side()) == member);
			}
		}
	}

	private void drop(String id, SimulatedSide side) {
		drop(id, side, (observation) -> true);
	}

	private void drop(String id, SimulatedSide side, Predicate<Observation> lost) {
		Map<Long, Observation> observations = this.observed.get(id);
		if (observations != null) {
			observations.values().stream().filter(lost).forEach((observation) -> observation.sides.remove(side));
			observations.values().removeIf((observation) -> observation.sides.isEmpty());
		}
	}

	/**
	 * Record that a state is written to the directory. With {@code when-store-fails:
	 * cluster}, such a copy can be lost in a partition or with all nodes.
	 */
	void copied(String id) {
		if (this.plan.hasOutages()) {
			this.unstored.add(id);
			if (this.cluster.isDivided()) {
				this.ledger.exempt(id);
			}
		}
	}

	/**
	 * Record that there has been enough time to move all copies to the database.
	 */
	void copiesStored() {
		this.unstored.clear();
	}

	void allNodesLost() {
		List.copyOf(this.unstored).forEach(this::forget);
	}

	/**
	 * The reply of a {@code CLUSTER} or {@code STORE} process.
	 *
	 * @param instance the number of the instance, in the order of all starts
	 * @param epoch the epoch of the instance
	 * @param member the node of the instance
	 * @param side the side of that node when it handled the call
	 * @param messages the messages that the process has applied
	 */
	record Reply(int instance, long epoch, SimulatedMember member, SimulatedSide side, List<Long> messages) {

	}

	/**
	 * A message that a caller has seen in a reply.
	 */
	private static final class Observation {

		private final Reply reply;

		/**
		 * The histories that contain the message, and since when.
		 */
		private final Map<Object, Long> sides = new HashMap<>();

		/**
		 * The sides on which callers have seen the message only in reads from one member.
		 */
		private final Map<SimulatedSide, SimulatedMember> onlyReadFrom = new HashMap<>();

		/**
		 * Whether the message is an answered call that is yet to be counted as checked.
		 */
		private boolean answered;

		private Observation(Reply reply) {
			this.reply = reply;
		}

		@Override
		public String toString() {
			return "from %s at %d ms".formatted(this.reply.member().name(),
					Collections.min(this.sides.values()) / 1_000_000);
		}

	}

}
