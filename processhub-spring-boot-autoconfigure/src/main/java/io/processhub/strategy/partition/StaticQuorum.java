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
 * Partition tolerance strategy that requires a fixed number of nodes.
 *
 * @param quorumSize the required number of nodes
 * @param startupConfirm whether the quorum is already required at startup, rather than
 * only after nodes have been lost
 * @since 0.1.0
 */
public record StaticQuorum(int quorumSize, boolean startupConfirm) implements PartitionToleranceStrategy {

	public StaticQuorum {
		Assert.isTrue(quorumSize > 0, "'quorumSize' must be positive");
	}

	@Override
	public boolean hasQuorum(HubView view, ClusterHistory history) {
		return view.nodes().size() >= requiredNodes(view, history);
	}

	@Override
	public int requiredNodes(HubView view, ClusterHistory history) {
		return this.startupConfirm ? this.quorumSize : Math.min(this.quorumSize, history.largest());
	}

}
