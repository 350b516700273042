/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.util.concurrent.atomic.AtomicBoolean;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import io.processhub.cluster.Membership;

/**
 * Forces a failover when this node has lost its quorum but remains a member of the
 * cluster. Such a node has stopped its processes, and the other nodes only take over from
 * a node whose member is gone.
 * <p>
 * The node therefore rejoins as a new member, and stays withdrawn until it receives a
 * message from another node. A withdrawn node has no quorum and does not announce itself,
 * so that a node which can send but not receive is not given processes again. A node
 * withdraws at most once per loss of its quorum.
 */
final class Withdrawal {

	private static final Log logger = LogFactory.getLog(Withdrawal.class);

	private final String hub;

	private final Membership membership;

	/**
	 * The number of beats for which the quorum may return by itself.
	 */
	private final long gracePeriod;

	private final AtomicBoolean active = new AtomicBoolean();

	private long beatsWithoutQuorum;

	private boolean rejoined;

	Withdrawal(String hub, Membership membership) {
		this.hub = hub;
		this.membership = membership;
		this.gracePeriod = Math.max(1, membership.maxSilence().dividedBy(membership.heartbeatInterval()) / 2);
	}

	/**
	 * Withdraw if that is due. Called at each heartbeat, by one thread at a time.
	 */
	void beat(Cluster cluster) {
		this.rejoined &= !cluster.quorum();
		this.beatsWithoutQuorum = (!cluster.quorum() && cluster.silent() > 0) ? this.beatsWithoutQuorum + 1 : 0;
		if (this.beatsWithoutQuorum >= this.gracePeriod && !this.rejoined && this.membership.rejoin()) {
			this.rejoined = true;
			this.active.set(true);
			logger.warn(("Hub '%s' on %s receives no messages from %d nodes that are still members of the cluster. "
					+ "It leaves the cluster and joins it again, so that other nodes can take over its processes")
				.formatted(this.hub, cluster.view().local(), cluster.silent()));
		}
	}

	boolean isActive() {
		return this.active.get();
	}

	/**
	 * End the withdrawal.
	 * @return whether this node was withdrawn
	 */
	boolean end() {
		return this.active.get() && this.active.getAndSet(false);
	}

}
