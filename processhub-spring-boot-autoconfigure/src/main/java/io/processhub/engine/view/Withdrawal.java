/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;

import org.apache.commons.logging.Log;

import io.processhub.cluster.Membership;
import io.processhub.logging.EscapingLog;

/**
 * Forces a failover when this node has lost its quorum but remains a member of the
 * cluster. Such a node has stopped its processes, but the other nodes do not take them
 * over as long as its member is in the cluster.
 * <p>
 * The node therefore leaves the cluster and rejoins as a new member. It is then
 * <em>withdrawn</em> until it has received messages from enough nodes for a quorum, or
 * from all nodes. A withdrawn node has no quorum and neither announces itself nor replies
 * to announcements, so that a node which can send but not receive is not given processes
 * again. A node withdraws at most once per loss of its quorum.
 */
final class Withdrawal {

	private static final Log logger = EscapingLog.of(Withdrawal.class);

	private final String hub;

	private final Membership membership;

	/**
	 * The number of heartbeats to wait for the quorum to return before withdrawing.
	 */
	private final long gracePeriod;

	private final AtomicBoolean active = new AtomicBoolean();

	/**
	 * The members that messages have come from during the withdrawal.
	 */
	private final Set<String> senders = ConcurrentHashMap.newKeySet();

	private long beatsWithoutQuorum;

	private boolean rejoined;

	Withdrawal(String hub, Membership membership) {
		this.hub = hub;
		this.membership = membership;
		this.gracePeriod = Math.max(1, membership.heartbeatTimeout().dividedBy(membership.heartbeatInterval()) / 2);
	}

	/**
	 * Leave and rejoin the cluster if this node has been without a quorum for the grace
	 * period while other nodes were unresponsive. Called at each heartbeat, by one thread
	 * at a time.
	 * @param unheard whether other nodes are known to receive no messages from this node,
	 * which has the same effect
	 */
	void beat(Cluster cluster, boolean unheard) {
		this.rejoined &= !cluster.quorum();
		this.beatsWithoutQuorum = (!cluster.quorum() && (cluster.silent() > 0 || unheard)) ? this.beatsWithoutQuorum + 1
				: 0;
		if (this.beatsWithoutQuorum >= this.gracePeriod && !this.rejoined && this.membership.rejoin()) {
			this.rejoined = true;
			this.senders.clear();
			this.active.set(true);
			String fault = unheard ? "cannot send messages to" : "receives no messages from " + cluster.silent();
			logger.warn(("Hub '%s' on %s %s nodes that are still members of the cluster. "
					+ "It leaves the cluster and joins it again, so that other nodes can take over its processes")
				.formatted(this.hub, cluster.view().local(), fault));
		}
	}

	boolean isActive() {
		return this.active.get();
	}

	/**
	 * Record a message, and end the withdrawal if enough nodes have been heard from.
	 * @param required supplies the number of nodes for a quorum, including this one
	 * @return whether the withdrawal has ended
	 */
	boolean heard(String member, IntSupplier required) {
		if (!isActive()) {
			return false;
		}
		this.senders.add(member);
		List<String> others = this.membership.members()
			.stream()
			.filter((each) -> !each.equals(this.membership.local()) && !this.membership.lacksHub(each))
			.toList();
		long count = others.stream().filter(this.senders::contains).count();
		return count >= Math.min(others.size(), required.getAsInt() - 1) && end();
	}

	/**
	 * End the withdrawal.
	 * @return whether this node was withdrawn
	 */
	boolean end() {
		return this.active.get() && this.active.getAndSet(false);
	}

}
