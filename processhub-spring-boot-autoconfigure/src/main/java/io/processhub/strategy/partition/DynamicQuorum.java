/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.strategy.partition;

import java.time.Duration;

import org.springframework.util.Assert;

import io.processhub.strategy.ClusterHistory;
import io.processhub.strategy.HubView;
import io.processhub.strategy.PartitionToleranceStrategy;

/**
 * Partition tolerance strategy that requires a percentage of the recently present nodes.
 * Nodes that are lost within {@code thresholdTime} count as missing together. If nodes
 * are lost one at a time, at longer intervals, the earlier losses are forgotten.
 *
 * @param quorumSize the required percentage of nodes
 * @param thresholdTime the time window within which node losses count as one event
 * @since 0.1.0
 */
public record DynamicQuorum(int quorumSize, Duration thresholdTime) implements PartitionToleranceStrategy {

	private static final int ALL = 100;

	public DynamicQuorum {
		Assert.isTrue(quorumSize > 0 && quorumSize <= ALL, "'quorumSize' must be from 1 to 100");
		Assert.isTrue(!thresholdTime.isNegative(), "'thresholdTime' must not be negative");
	}

	@Override
	public boolean hasQuorum(HubView view, ClusterHistory history) {
		return view.nodes().size() >= requiredNodes(view, history);
	}

	@Override
	public int requiredNodes(HubView view, ClusterHistory history) {
		long all = (long) view.nodes().size() + history.lost();
		return (int) ((this.quorumSize * all + ALL - 1) / ALL);
	}

	@Override
	public Duration memory() {
		return this.thresholdTime;
	}

}
