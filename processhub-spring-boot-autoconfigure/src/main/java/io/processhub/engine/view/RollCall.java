/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;

/**
 * The nodes that have just replied to this node, from which follows how this node may
 * change the member list.
 *
 * @param own the view of this node, which has the newest list
 * @param side the views of the nodes that have replied, including this node
 * @param expiry how long a list must have had no heartbeat before any node may replace it
 * @param replicated whether the hub has replicated state
 */
record RollCall(MemberListView own, Map<HubNode, MemberListView> side, Duration expiry, boolean replicated) {

	/**
	 * How long a list must have had no heartbeat before a minority of its members may
	 * replace it.
	 */
	private static final Duration MINORITY_DELAY = Duration.ofSeconds(3);

	/**
	 * How much longer new nodes wait for an expired list. A former member waits for the
	 * replicated state and is preferred, because new nodes would begin without that
	 * state.
	 */
	static final Duration NEW_NODE_DELAY = Duration.ofSeconds(2);

	/**
	 * Return the list that should follow the current one.
	 * @param silence how long the list has had no heartbeat
	 * @param reset whether an operator has declared the absent nodes gone
	 * @return the list, or {@code null} if this node must not change the list now
	 */
	@Nullable MemberList nextList(Duration silence, boolean reset) {
		MemberList list = this.own.list();
		MemberList next;
		if (this.own.hasLeft(this.own.node())) {
			next = list.with(this.own.required(), this::synchronizedAt);
		}
		else if (this.own.adopting()) {
			next = list.nextGeneration(members());
		}
		else if (silence.compareTo(delay()) < 0 || (!this.own.hasAllMembers() && mustYield())) {
			return null;
		}
		else {
			next = list.with(members(), this::synchronizedAt);
			if (next.inSync().isEmpty() || (!next.awaited().isEmpty() && (reset || isNewCluster()))) {
				// A node that has not replied may have outdated state
				next = (this.side.size() == this.own.reachable().size()) ? list.nextGeneration(members()) : list;
			}
		}
		// A new version with the same members prevents a late admission of the candidates
		boolean dropsCandidates = next.version() > list.version() && !this.own.candidates().isEmpty()
				&& !this.own.hasLeft(this.own.node());
		return (next.hasSameContent(list) && !dropsCandidates) ? null : next;
	}

	/**
	 * Return how long the list must have had no heartbeat. Only a side with all members
	 * renews the heartbeat, so a minority also waits for a majority that has not noticed
	 * the partition yet.
	 */
	private Duration delay() {
		if (this.own.missing().isEmpty()) {
			return Duration.ZERO;
		}
		List<HubNode> required = this.own.required();
		List<HubNode> present = required.stream().filter(this.side::containsKey).toList();
		boolean lacksState = this.replicated && required.stream().anyMatch(this::isInSync)
				&& present.stream().noneMatch(this::isInSync);
		if (!present.contains(this.own.node()) || lacksState) {
			boolean newNodes = this.replicated && !hasBeenInSync();
			return newNodes ? this.expiry.plus(NEW_NODE_DELAY) : this.expiry;
		}
		return (2 * present.size() >= required.size()) ? Duration.ZERO : MINORITY_DELAY;
	}

	/**
	 * Return whether this side must leave the list to others. A side that is shutting
	 * down would exclude the nodes that remain, and take the newest state with it.
	 */
	private boolean mustYield() {
		return anyView(MemberListView::adopting) || !anyView((view) -> !view.shuttingDown());
	}

	/**
	 * Return the reachable members, and the other nodes that are connected to all of them
	 * in both directions.
	 */
	private List<HubNode> members() {
		List<HubNode> members = new ArrayList<>(this.own.required());
		members.removeAll(this.own.missing());
		for (HubNode node : this.side.keySet()) {
			if (!members.contains(node) && !this.own.hasLeft(node)
					&& members.stream().allMatch((member) -> reaches(node, member) && reaches(member, node))) {
				members.add(node);
			}
		}
		return members;
	}

	/**
	 * Return whether this side may begin without the nodes that were in sync. None of its
	 * nodes may have outdated state, or have joined a cluster that was already waiting.
	 */
	private boolean isNewCluster() {
		return !hasBeenInSync() && (this.own.list().awaited().stream().allMatch(this.own::hasLeft)
				|| this.own.missing().equals(this.own.required()));
	}

	private boolean hasBeenInSync() {
		return anyView((view) -> view.synchronizedAt() > 0);
	}

	private boolean anyView(Predicate<MemberListView> condition) {
		return this.side.values().stream().filter((view) -> !this.own.hasLeft(view.node())).anyMatch(condition);
	}

	private boolean reaches(HubNode node, HubNode other) {
		MemberListView view = this.side.get(node);
		return view != null && view.reaches(other);
	}

	private boolean isInSync(HubNode node) {
		return this.own.list().isInSync(node, synchronizedAt(node));
	}

	private long synchronizedAt(HubNode node) {
		MemberListView view = this.side.get(node);
		return (view != null) ? view.synchronizedAt() : 0;
	}

}
