/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.strategy.partition;

import org.springframework.util.Assert;

import io.processhub.strategy.ClusterHistory;
import io.processhub.strategy.HubView;
import io.processhub.strategy.PartitionToleranceStrategy;

/**
 * Partition tolerance strategy that requires more than half of the known cluster size.
 *
 * @param initialClusterSize the minimum cluster size to assume
 * @param trackMaxSize whether to use the largest number of nodes that were present at the
 * same time, if that exceeds the initial size
 * @since 0.1.0
 */
public record MajorityQuorum(int initialClusterSize, boolean trackMaxSize) implements PartitionToleranceStrategy {

	public MajorityQuorum {
		Assert.isTrue(initialClusterSize > 0, "'initialClusterSize' must be positive");
	}

	@Override
	public boolean hasQuorum(HubView view, ClusterHistory history) {
		return view.nodes().size() >= requiredNodes(view, history);
	}

	@Override
	public int requiredNodes(HubView view, ClusterHistory history) {
		int size = this.trackMaxSize ? Math.max(this.initialClusterSize, history.largest()) : this.initialClusterSize;
		return size / 2 + 1;
	}

}
