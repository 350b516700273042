/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.strategy.distribution;

import io.processhub.strategy.DistributionStrategy;
import io.processhub.strategy.HubView;

/**
 * Distribution strategy that uses consistent hashing for new processes and for those of
 * nodes that leave or die, but leaves all other processes where they are. A joining node
 * receives only new processes until the hub is rebalanced.
 *
 * @since 0.1.0
 */
public final class Sticky implements DistributionStrategy {

	private final ConsistentHashing hashing;

	/**
	 * Create a new strategy.
	 * @param virtualNodes the number of points that a node has on the ring
	 */
	public Sticky(int virtualNodes) {
		this.hashing = new ConsistentHashing(virtualNodes);
	}

	@Override
	public Placement placement(HubView view) {
		return this.hashing.placement(view);
	}

	@Override
	public boolean isSticky() {
		return true;
	}

	@Override
	public String signature() {
		return "sticky " + this.hashing.signature();
	}

}
