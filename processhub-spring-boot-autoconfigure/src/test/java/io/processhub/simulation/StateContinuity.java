/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import io.processhub.annotation.Durability;

/**
 * Checks that an instance starts with the state of its predecessor on the same side of
 * the cluster (I4). If the node of the predecessor was lost, a {@code PERIODIC} process
 * must start with a recent copy, and a {@code NONE} process may start without a state.
 */
final class StateContinuity {

	/**
	 * How long a cluster without faults may take to copy a changed {@code PERIODIC}
	 * state. After a slow round of copies, the next one follows within five seconds.
	 */
	private static final long COPY_MILLIS = 7000;

	private final SimulatedCluster cluster;

	private final Ledger ledger;

	private final Map<SimulatedSide, Map<String, Expected>> sides = new HashMap<>();

	/**
	 * The nodes that were on another side when a claim was sent, until its instance
	 * starts.
	 */
	private final Map<Claim, List<SimulatedMember>> absentAtClaim = new HashMap<>();

	StateContinuity(SimulatedCluster cluster, Ledger ledger) {
		this.cluster = cluster;
		this.ledger = ledger;
	}

	private Map<String, Expected> on(SimulatedSide side) {
		return this.sides.computeIfAbsent(side, (key) -> new HashMap<>());
	}

	void claiming(String id, SimulatedMember member) {
		this.absentAtClaim.put(new Claim(id, member),
				this.cluster.members().stream().filter((other) -> other.side() != member.side()).toList());
	}

	/**
	 * Check the initial state of an instance.
	 * @param alone whether all other instances on its side have handed their state over
	 * @return whether the state could be checked
	 */
	boolean started(Ledger.Entry instance, boolean alone) {
		Map<String, Expected> states = on(instance.member().side());
		Expected before = states.get(instance.id());
		List<SimulatedMember> absent = this.absentAtClaim.remove(new Claim(instance.id(), instance.member()));
		if (instance.isLeftOver() || (before != null && instance.epoch() < before.holder.epoch())) {
			if (before != null && (before.holder.member() == instance.member()
					|| (before.holder.isClosed() && instance.isOnAssignedNode()))) {
				// The holder has restarted or moved before the epoch of a merge was known
				states.remove(instance.id());
			}
			return false;
		}
		states.remove(instance.id());
		if (!alone || this.ledger.isExempt(instance.id())) {
			return false;
		}
		Expected next = new Expected(instance, this.cluster.world().millis());
		states.put(instance.id(), next);
		if (before == null) {
			return false;
		}
		if (absent != null && absent.contains(before.holder.member()) && instance.isFailover()) {
			// The failover began while the node was lost, and has landed after its return
			before.exact = false;
		}
		next.copied = before.copied;
		long least = before.exact ? before.count : before.copied;
		if (before.exact ? instance.count() != least : instance.count() < least) {
			this.ledger.violated("I4",
					"%s on %s, epoch %d, started with %d instead of %s%d".formatted(instance.id(),
							instance.member().name(), instance.epoch(), instance.count(),
							before.exact ? "" : "at least ", least));
		}
		return before.exact || (isCopied() && (before.copied > 0 || before.count == 0));
	}

	private boolean isCopied() {
		return this.cluster.plan().durability() == Durability.PERIODIC;
	}

	void changed(Ledger.Entry instance) {
		Expected expected = on(instance.member().side()).get(instance.id());
		if (expected != null && expected.holder == instance) {
			expected.count = instance.count();
			expected.changed = this.cluster.world().millis();
		}
	}

	/**
	 * Resume the check of an instance that is the only one on its side, and record
	 * whether its state must have been copied by now.
	 */
	void observe(Ledger.Entry instance) {
		long now = this.cluster.world().millis();
		Map<String, Expected> states = on(instance.member().side());
		Expected expected = states.get(instance.id());
		if (expected == null) {
			if (!this.ledger.isExempt(instance.id()) && instance.isAssigned()) {
				states.put(instance.id(), new Expected(instance, now));
			}
		}
		else if (isCopied() && expected.holder == instance
				&& Math.min(now - expected.changed, this.cluster.calmMillis()) >= COPY_MILLIS) {
			expected.copied = expected.count;
		}
	}

	/**
	 * Allow the successors of some instances to start with the last copy.
	 */
	void stateLost(Predicate<Ledger.Entry> instances) {
		this.sides.values()
			.forEach((states) -> states.values().forEach((each) -> each.exact &= !instances.test(each.holder)));
	}

	void stateLost(Ledger.Entry instance) {
		Expected expected = on(instance.member().side()).get(instance.id());
		if (expected != null && expected.holder == instance) {
			expected.exact = false;
		}
	}

	void forked(SimulatedSide side, SimulatedSide fork) {
		on(side).forEach((id, expected) -> {
			Expected other = new Expected(expected.holder, expected.changed);
			other.count = expected.count;
			other.copied = expected.copied;
			// A state that is being handed over may end up on either side
			boolean exact = expected.exact && !expected.holder.isClosed();
			other.exact = exact && expected.holder.member().side() == fork;
			expected.exact = exact && expected.holder.member().side() == side;
			on(fork).put(id, other);
		});
	}

	void replace(SimulatedSide side, SimulatedSide source) {
		on(side).putAll(on(source));
	}

	void dissolved(SimulatedSide side) {
		this.sides.remove(side);
	}

	void slotLost(String id, SimulatedSide side) {
		on(side).remove(id);
	}

	void forget(String id) {
		this.sides.values().forEach((states) -> states.remove(id));
	}

	private record Claim(String id, SimulatedMember member) {

	}

	/**
	 * The state that the next instance of a process must start with.
	 */
	private static final class Expected {

		private final Ledger.Entry holder;

		private long count;

		private long changed;

		/**
		 * The count that the last copy has at least.
		 */
		private long copied;

		/**
		 * Whether the holder can pass its state on.
		 */
		private boolean exact = true;

		private Expected(Ledger.Entry holder, long changed) {
			this.holder = holder;
			this.count = holder.count();
			this.changed = changed;
		}

	}

}
