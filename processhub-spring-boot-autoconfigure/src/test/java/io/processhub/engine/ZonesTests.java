/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.processhub.ProcessSpec;
import io.processhub.strategy.DistributionStrategy;
import io.processhub.strategy.RedundancySignal;
import io.processhub.strategy.ReplicationModel;
import io.processhub.strategy.distribution.ConsistentHashing;
import io.processhub.strategy.distribution.LoadBalanced;
import io.processhub.strategy.distribution.Sticky;
import io.processhub.strategy.redundancy.Replication;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for replicas in zones. The first letter of a member's name is its zone.
 */
class ZonesTests {

	private final TestCluster cluster = new TestCluster();

	static Stream<DistributionStrategy> strategies() {
		return Stream.of(new ConsistentHashing(64), new Sticky(64), new LoadBalanced(Duration.ofSeconds(1), 3, 0.9));
	}

	@ParameterizedTest
	@MethodSource("strategies")
	void replicasAreInDifferentZonesAsLongAsThereAreAny(DistributionStrategy strategy) {
		this.cluster.distribution = () -> strategy;
		this.cluster.redundancy = new Replication(2, ReplicationModel.ACTIVE_PASSIVE, RedundancySignal.NONE);
		this.cluster.placement = (name) -> new HubEnginePlacement(name.substring(0, 1), Map.of(), null);
		Member first = this.cluster.join("a1");
		Stream.of("a2", "a3", "a4", "a5", "b1", "b2", "c1").forEach(this.cluster::join);
		this.cluster.await(first.hub.start(IntStream.range(0, 60)
			.mapToObj((i) -> ProcessSpec.of("p" + i, TestCluster.TYPE))
			.toArray(ProcessSpec[]::new))).orThrow();
		assertZones(first, 2);
		kill("b1", "b2");
		assertZones(first, 2);
		this.cluster.join("a6");
		this.cluster.await(first.hub.rebalance());
		assertZones(first, 2);
		kill("c1");
		assertZones(first, 1);
	}

	private void kill(String... names) {
		Stream.of(names).map(this.cluster.members::get).toList().forEach(this.cluster::kill);
	}

	private void assertZones(Member member, int zones) {
		this.cluster.advance(Duration.ofSeconds(20));
		assertThat(member.hub.processes()).hasSize(60).allSatisfy((process) -> {
			assertThat(process.instances()).hasSize(2);
			assertThat(
					process.instances().stream().map((each) -> member.hub.zone(each.node()).orElseThrow()).distinct())
				.hasSize(zones);
		});
	}

}
