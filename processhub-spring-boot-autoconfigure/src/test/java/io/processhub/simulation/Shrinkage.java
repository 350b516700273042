/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;

/**
 * Tracks whether a member may have come to count fewer nodes than the cluster has had,
 * which is how a minority gets a dynamic quorum. The count is complete again when the hub
 * of the member sees all nodes.
 */
final class Shrinkage {

	/**
	 * Since when the member has seen a majority of the nodes, but not all of them.
	 */
	private long since = -1;

	private long longest;

	/**
	 * Record a change of the members.
	 * @param seen how many members are seen now
	 * @param all the largest number of nodes so far
	 */
	void see(int seen, int all, long now) {
		this.longest = longest(now);
		if (seen >= all || 2 * seen <= all) {
			this.since = -1;
		}
		else if (this.since < 0) {
			this.since = now;
		}
	}

	/**
	 * Record that the hub sees all nodes. It learns of a new member a moment later than
	 * the cluster library does.
	 */
	void complete() {
		this.longest = 0;
	}

	/**
	 * Record that the member shares its count with another one.
	 */
	void meet(Shrinkage other, long now) {
		this.longest = Math.max(this.longest, other.longest(now));
	}

	/**
	 * Record a reason to count fewer nodes that does not depend on time: a node has shut
	 * down, or the member has met one that has never seen all nodes.
	 */
	void shrink() {
		this.longest = Long.MAX_VALUE;
	}

	/**
	 * Return whether the member may count fewer nodes.
	 * @param memory how long a side with a quorum remembers a lost node
	 */
	boolean isPossible(Duration memory, long now) {
		return longest(now) >= memory.toMillis();
	}

	private long longest(long now) {
		return (this.since < 0) ? this.longest : Math.max(this.longest, now - this.since);
	}

}
