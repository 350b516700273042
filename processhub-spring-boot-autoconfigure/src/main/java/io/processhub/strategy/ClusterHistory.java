/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.strategy;

import org.springframework.util.Assert;

/**
 * Immutable summary of the past membership of a hub, used to decide on a quorum. The
 * nodes share this history, so it survives restarts as long as one node keeps running.
 *
 * @param largest the largest number of nodes that were present at the same time since the
 * quorum was last reset
 * @param lost the number of nodes that were recently lost without a shutdown and have not
 * returned; {@link PartitionToleranceStrategy#memory} defines "recently"
 * @since 0.1.0
 */
public record ClusterHistory(int largest, int lost) {

	public ClusterHistory {
		Assert.isTrue(largest >= 0 && lost >= 0, "Numbers of nodes must not be negative");
	}

}
