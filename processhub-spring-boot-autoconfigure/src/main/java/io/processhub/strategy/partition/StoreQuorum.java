/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.strategy.partition;

import java.time.Duration;

import io.processhub.strategy.ClusterHistory;
import io.processhub.strategy.HubView;
import io.processhub.strategy.PartitionToleranceStrategy;

/**
 * Partition tolerance strategy that lets the database decide which side continues. The
 * database holds the list of members. A side that has all members needs no database, and
 * a side that misses members must replace the list, which only one side can do.
 * <p>
 * The strategy takes effect once every node has it. While nodes with another quorum
 * strategy remain, a side needs more nodes than it has recently lost.
 *
 * @since 0.1.0
 */
public final class StoreQuorum implements PartitionToleranceStrategy {

	@Override
	public boolean usesMemberList() {
		return true;
	}

	@Override
	public boolean hasQuorum(HubView view, ClusterHistory history) {
		return view.nodes().size() >= requiredNodes(view, history);
	}

	@Override
	public int requiredNodes(HubView view, ClusterHistory history) {
		return (view.nodes().size() + history.lost()) / 2 + 1;
	}

	@Override
	public Duration memory() {
		return Duration.ofSeconds(30);
	}

}
