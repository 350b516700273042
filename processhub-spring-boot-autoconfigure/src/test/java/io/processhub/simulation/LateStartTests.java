/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.StartResult;
import io.processhub.StopOptions;
import io.processhub.StopResult;
import io.processhub.annotation.Durability;
import io.processhub.testing.DurabilitySource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a start whose first attempt is carried out by an isolated node, while its retry
 * on the other side of the partition finds that another start has created the process.
 */
@Tag("integration")
@Tag("simulation")
class LateStartTests {

	private static final List<String> IDS = IntStream.range(0, 60).mapToObj((i) -> "p" + i).toList();

	private static final Duration TIMEOUT = Duration.ofSeconds(12);

	@BeforeAll
	static void keepQuiet() {
		SimulationTests.keepQuiet();
	}

	@AfterAll
	static void speakAgain() {
		SimulationTests.speakAgain();
	}

	@ParameterizedTest
	@DurabilitySource
	void processThatIsStoppedAfterBothStartsStaysStopped(Durability durability) {
		Seeds.of(4).forEach((seed) -> {
			SimulatedCluster cluster = startTwiceInPartition(durability, seed);
			CompletableFuture<StopResult> stopped = cluster.members()
				.get(0)
				.hub()
				.stop(IDS, StopOptions.defaults())
				.toCompletionStage()
				.toCompletableFuture();
			cluster.world().run(Duration.ofSeconds(60));
			assertThat(stopped.join().stopped()).hasSameElementsAs(IDS);
			assertThat(cluster.directory().keySet()).as("records with seed %d", seed).isEmpty();
			assertThat(cluster.ledger().running()).as("instances with seed %d", seed).isEmpty();
			assertThat(cluster.store().runningIds()).as("rows with seed %d", seed).isEmpty();
		});
	}

	@ParameterizedTest
	@DurabilitySource
	void processThatIsNotStoppedRunsAfterTheMerge(Durability durability) {
		Seeds.of(4).forEach((seed) -> {
			SimulatedCluster cluster = startTwiceInPartition(durability, seed);
			cluster.world().run(Duration.ofSeconds(60));
			assertThat(cluster.ledger().running()).as("seed %d", seed)
				.containsOnlyKeys(IDS)
				.allSatisfy((id, instances) -> assertThat(instances).hasSize(1));
		});
	}

	private static SimulatedCluster startTwiceInPartition(Durability durability, long seed) {
		SimulatedCluster cluster = new SimulatedCluster(new SimulatedWorld(seed), new SimulationPlan() {

			@Override
			Durability durability() {
				return durability;
			}

		});
		for (int i = 1; i <= 3; i++) {
			cluster.join("n" + i);
			cluster.world().run(Duration.ofSeconds(3));
		}
		List<SimulatedMember> members = cluster.members();
		// The isolated node receives the first start, but its reply is lost
		cluster.network().down(members.get(2), members.get(0));
		cluster.network().down(members.get(2), members.get(1));
		CompletableFuture<StartResult> first = start(members.get(0));
		cluster.world().run(Duration.ofMillis(100));
		cluster.split(members.subList(2, 3), Duration.ofSeconds(20));
		cluster.network().up(members.get(2), members.get(0));
		cluster.network().up(members.get(2), members.get(1));
		CompletableFuture<StartResult> second = start(members.get(1));
		cluster.world().run(TIMEOUT);
		assertThat(List.of(first, second))
			.allSatisfy((started) -> assertThat(started.getNow(null).ids()).hasSameElementsAs(IDS));
		return cluster;
	}

	private static CompletableFuture<StartResult> start(SimulatedMember member) {
		return member.hub()
			.start(IDS.stream().map((id) -> ProcessSpec.of(id, SimulationPlan.TYPE)).toList(),
					StartOptions.defaults().withCheckExisting(false).withTimeout(TIMEOUT))
			.toCompletionStage()
			.toCompletableFuture();
	}

}
