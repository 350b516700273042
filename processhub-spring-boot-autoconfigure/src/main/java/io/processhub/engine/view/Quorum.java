/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.processhub.HubNode;
import io.processhub.directory.WireFields;
import io.processhub.engine.view.NodeRecord.Status;
import io.processhub.strategy.ClusterHistory;
import io.processhub.strategy.HubView;
import io.processhub.strategy.PartitionToleranceStrategy;
import io.processhub.time.Durations;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Decides whether this node's side of a network partition has a quorum, and may therefore
 * run processes. The decision is based on a <em>history</em>: the largest size of the
 * cluster, and the nodes that have been lost. Nodes exchange this history with every
 * announcement.
 * <p>
 * Lost nodes are tracked by name, because a restarted node keeps its name. Several nodes
 * can share a name, so each node is identified by a <em>place</em>, which is its name
 * plus a number. The present nodes with a name take the lowest numbers, and the lost
 * nodes take the following ones.
 * <p>
 * This class is not thread-safe, except for {@link #heard}, which may be called at any
 * time.
 */
final class Quorum {

	private static final int MAX_LOST = 1000;

	/**
	 * Separates the node name from the number in a place (see the class comment). For
	 * number 1, the place is just the name.
	 */
	private static final char PLACE = '\n';

	private static final long MAX_AGE = Duration.ofDays(365).toMillis();

	private final PartitionToleranceStrategy strategy;

	private final Duration memory;

	private final DuplicateNameDetector duplicateNames = new DuplicateNameDetector();

	/**
	 * The time at which each node was lost, keyed by its place (name and number).
	 */
	private final Map<String, Long> lost = new LinkedHashMap<>() {
		@Override
		protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
			return size() > MAX_LOST;
		}
	};

	private int resets;

	private int largest;

	Quorum(PartitionToleranceStrategy strategy) {
		this.strategy = strategy;
		this.memory = Durations.bounded(strategy.memory());
	}

	/**
	 * Return whether this side has a quorum. Unresponsive nodes count as lost even though
	 * the cluster library has not removed them yet.
	 * @param view the compatible nodes
	 * @param foreign the nodes that use an incompatible protocol, which count as present
	 * @param silent the unresponsive nodes
	 * @param expected the members that have just joined, which count as nodes while their
	 * announcement is pending
	 */
	boolean hasQuorum(HubView view, Collection<HubNode> foreign, List<NodeRecord> silent, List<HubNode> expected) {
		int lost = this.lost.size() + (int) silent.stream().filter(Quorum::countsAsLost).count();
		List<HubNode> nodes = new ArrayList<>(view.nodes());
		nodes.addAll(foreign);
		List<HubNode> targets = new ArrayList<>(view.targets());
		silent.forEach((record) -> {
			nodes.remove(record.node());
			targets.remove(record.node());
		});
		nodes.addAll(expected);
		return this.strategy.hasQuorum(new HubView(view.version(), view.local(), nodes, targets),
				new ClusterHistory(this.largest, Math.max(0, lost - expected.size())));
	}

	/**
	 * Return whether a hypothetical side of a network partition would have a quorum after
	 * losing the given number of nodes.
	 * @param largest the largest cluster size that the side knows. If this node's value
	 * is smaller, as after a quorum reset, that value is used instead
	 */
	boolean hasQuorum(HubView side, int lost, int largest) {
		return this.strategy.hasQuorum(side, new ClusterHistory(Math.min(largest, this.largest), lost));
	}

	int largest() {
		return this.largest;
	}

	/**
	 * Return the number of nodes that are required for a quorum. Unlike in
	 * {@code hasQuorum}, unresponsive nodes are counted as present rather than lost,
	 * which does not change the total of present and lost nodes.
	 */
	int required(HubView view) {
		return this.strategy.requiredNodes(view, new ClusterHistory(this.largest, this.lost.size()));
	}

	/**
	 * Record the nodes that are present: update the largest cluster size, and stop
	 * counting nodes with these names as lost.
	 */
	void seen(Collection<HubNode> nodes) {
		this.largest = Math.max(this.largest, nodes.size());
		if (!this.lost.isEmpty()) {
			Map<String, Integer> places = new HashMap<>();
			nodes.forEach((node) -> this.lost.remove(place(node.name(), places.merge(node.name(), 1, Integer::sum))));
		}
	}

	private static String place(String name, int number) {
		return (number == 1) ? name : name + PLACE + number;
	}

	/**
	 * Record that a message has arrived from a member.
	 */
	void heard(String member, long now) {
		this.duplicateNames.heard(member, now);
	}

	/**
	 * Return whether the departure of a node counts as a loss, rather than as an orderly
	 * shutdown.
	 */
	static boolean countsAsLost(NodeRecord record) {
		return record.status() == Status.UP || record.status() == Status.JOINING || record.drained();
	}

	/**
	 * Record lost nodes.
	 * @param missed the lost nodes, by their former member
	 * @param known the other nodes that are present, by member
	 * @param now the time on the monotonic clock
	 */
	void recordLost(Map<String, HubNode> missed, Map<String, NodeRecord> known, HubNode self, long now) {
		Map<String, HubNode> others = new HashMap<>();
		if (!missed.isEmpty()) {
			known.forEach((member, record) -> {
				if (record.status() != Status.DOWN) {
					others.put(member, record.node());
				}
			});
		}
		missed.forEach((member, node) -> {
			long sameNameCount = others.entrySet()
				.stream()
				.filter((other) -> other.getValue().name().equals(node.name())
						&& this.duplicateNames.wereActiveTogether(member, other.getKey()))
				.count();
			boolean local = self.name().equals(node.name());
			this.lost.put(place(node.name(), (int) sameNameCount + (local ? 2 : 1)), now);
			others.put(member, node);
		});
		this.duplicateNames.retain(known.keySet());
	}

	/**
	 * Forget the lost nodes once the strategy's {@code memory()} period has passed. Must
	 * not be called while there is no quorum, because the passing of time alone must not
	 * restore the quorum.
	 */
	void expireLost(long now) {
		this.lost.values().removeIf((time) -> now - time > this.memory.toNanos());
	}

	/**
	 * Forget all lost nodes. Called when a network partition has healed and this node
	 * adopts the history of the side that it has joined.
	 */
	void clearLost() {
		this.lost.clear();
	}

	/**
	 * Discard the history and base the quorum on the nodes that are present.
	 */
	void reset(Collection<HubNode> nodes) {
		this.resets++;
		this.largest = nodes.size();
		this.lost.clear();
	}

	int resets() {
		return this.resets;
	}

	/**
	 * Return the history to send to other nodes. Without a quorum, each lost node is
	 * reported with an age of 0, so that a node that joins this side does not forget the
	 * loss as expired.
	 * @param now the time on the monotonic clock
	 * @param quorum whether this side has a quorum
	 */
	Snapshot snapshot(long now, boolean quorum) {
		Map<String, Long> ages = new HashMap<>();
		this.lost.forEach((name, time) -> ages.put(name, quorum ? Duration.ofNanos(now - time).toMillis() : 0));
		return new Snapshot(this.resets, this.largest, ages);
	}

	/**
	 * Merge the history of another node into this one, unless it predates the last reset.
	 * @param now the time on the monotonic clock
	 * @return whether the other node knew of a newer reset
	 */
	boolean merge(Snapshot other, long now) {
		if (other.resets() < this.resets) {
			return false;
		}
		boolean reset = other.resets() > this.resets;
		if (reset) {
			this.resets = other.resets();
			this.largest = 0;
			this.lost.clear();
		}
		this.largest = Math.max(this.largest, other.largest());
		other.lost().forEach((name, age) -> {
			if (age == 0 || !this.lost.containsKey(name)) {
				this.lost.put(name, now - Duration.ofMillis(age).toNanos());
			}
		});
		return reset;
	}

	/**
	 * The quorum history that a node sends to the others.
	 *
	 * @param resets how many times the quorum has been reset
	 * @param largest the largest number of nodes since the last reset
	 * @param lost how many milliseconds ago each node was lost, keyed by its place (name
	 * and number)
	 */
	record Snapshot(int resets, int largest, Map<String, Long> lost) {

		static final Snapshot EMPTY = new Snapshot(0, 0, Map.of());

		void writeTo(WireWriter writer) {
			writer.writeInt(this.resets).writeInt(this.largest);
			writer.writeAll(this.lost.entrySet(),
					(to, each) -> to.writeString(each.getKey()).writeLong(each.getValue()));
		}

		static Snapshot readFrom(WireReader reader) {
			int resets = WireFields.readNumber(reader);
			int largest = WireFields.readNumber(reader);
			Map<String, Long> lost = new HashMap<>();
			reader.readAll((from) -> Map.entry(WireFields.readName(from), from.readLong()))
				.forEach((each) -> lost.put(each.getKey(), Math.max(0, Math.min(each.getValue(), MAX_AGE))));
			return new Snapshot(resets, largest, lost);
		}

	}

}
