/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;

import io.processhub.annotation.Durability;
import io.processhub.engine.HubEngineStrategies;
import io.processhub.strategy.PartitionToleranceStrategy;
import io.processhub.strategy.distribution.ConsistentHashing;
import io.processhub.strategy.migration.ColdSwap;
import io.processhub.strategy.partition.DynamicQuorum;
import io.processhub.strategy.partition.MajorityQuorum;
import io.processhub.strategy.partition.StaticQuorum;
import io.processhub.strategy.redundancy.Singularity;
import io.processhub.strategy.synchronization.PubSub;

/**
 * The configuration that the manual recommends: a fixed number of nodes with a quorum,
 * and processes that are not {@code ConflictAware}. Its courses consist of
 * {@linkplain Course#partitions overlapping partitions}.
 */
class QuorumPlan extends StrategiesPlan {

	/**
	 * Forgets lost nodes within most partitions, so that two sides can have a quorum at
	 * the same time.
	 */
	static final DynamicQuorum DYNAMIC_QUORUM = new DynamicQuorum(51, Duration.ofSeconds(2));

	private final Durability durability;

	private final int nodes;

	QuorumPlan(Durability durability, int nodes, PartitionToleranceStrategy quorum) {
		super(new HubEngineStrategies(new ConsistentHashing(64), new Singularity(), new ColdSwap(),
				new PubSub(Duration.ofSeconds(5)), quorum), !(quorum instanceof DynamicQuorum));
		this.durability = durability;
		this.nodes = nodes;
	}

	static QuorumPlan staticQuorum(Durability durability, int nodes) {
		return new QuorumPlan(durability, nodes, new StaticQuorum(nodes / 2 + 1, true));
	}

	static QuorumPlan majority(Durability durability, int nodes) {
		return new QuorumPlan(durability, nodes, new MajorityQuorum(nodes, true));
	}

	static QuorumPlan dynamic(Durability durability, int nodes) {
		return new QuorumPlan(durability, nodes, DYNAMIC_QUORUM);
	}

	@Override
	Course course(long seed) {
		return Course.partitions(seed, this.nodes);
	}

	@Override
	boolean needsMajority(SimulatedMember member) {
		return !(strategies().partitionTolerance() instanceof DynamicQuorum dynamic)
				|| !member.mayCountFewerNodes(dynamic.thresholdTime());
	}

	@Override
	boolean hasFixedNodes() {
		return true;
	}

	@Override
	Durability durability() {
		return this.durability;
	}

	@Override
	boolean isConflictAware() {
		return false;
	}

	@Override
	public String toString() {
		return "%s, %d nodes, %s".formatted(this.durability, this.nodes,
				strategies().partitionTolerance().getClass().getSimpleName());
	}

}
