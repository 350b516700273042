/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import io.processhub.HubPartitionedException;
import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.StopOptions;
import io.processhub.StopResult;
import io.processhub.annotation.Durability;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the stop of {@code CLUSTER} processes during a partition that no node has
 * detected yet.
 */
@Tag("integration")
@Tag("simulation")
class IsolatedStopTests {

	private static final List<String> IDS = IntStream.range(0, 12).mapToObj((i) -> "p" + i).toList();

	private static final Duration TIMEOUT = Duration.ofSeconds(15);

	@BeforeAll
	static void keepQuiet() {
		SimulationTests.keepQuiet();
	}

	@AfterAll
	static void speakAgain() {
		SimulationTests.speakAgain();
	}

	static Stream<Arguments> plans() {
		return Stream.of(Arguments.of(new StoreQuorumPlan(Durability.CLUSTER, 2), 2),
				Arguments.of(QuorumPlan.majority(Durability.CLUSTER, 3), 3));
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("plans")
	void stopOnTheIsolatedNodeFailsAndLaterChangesSurviveTheMerge(SimulationPlan plan, int nodes) {
		Seeds.of(3).forEach((seed) -> {
			SimulatedCluster cluster = isolateFirstNode(plan, nodes, seed);
			CompletableFuture<StopResult> result = stop(cluster.members().get(0), TIMEOUT);
			call(cluster.members().get(1), 1);
			cluster.memberList().disconnect(List.of());
			cluster.world().run(Duration.ofSeconds(30));
			assertThat(call(cluster.members().get(0), 2)).as("seed %d", seed)
				.allSatisfy((reply) -> assertThat(reply.getNow(null)).hasFieldOrPropertyWithValue("messages",
						List.of(1L, 2L)));
			assertThat(result).failsWithin(Duration.ZERO)
				.withThrowableThat()
				.withCauseInstanceOf(HubPartitionedException.class);
		});
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("plans")
	void stopOnTheWinningSideSucceeds(SimulationPlan plan, int nodes) {
		Seeds.of(3)
			.forEach((seed) -> assertThat(
					stop(isolateFirstNode(plan, nodes, seed).members().get(1), TIMEOUT).join().stopped())
				.as("seed %d", seed)
				.hasSameElementsAs(IDS));
	}

	@Test
	void stopThatNoQuorumConfirmsFailsAtItsTimeout() {
		SimulatedCluster cluster = isolateFirstNode(QuorumPlan.majority(Durability.CLUSTER, 3), 3, 0);
		assertThat(stop(cluster.members().get(0), Duration.ofMillis(300)).join().errors()).hasSameSizeAs(IDS)
			.allSatisfy((error) -> assertThat(error.message()).contains("to confirm the quorum"));
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("plans")
	void startDoesNotOvertakeAStopThatIsConfirmingTheQuorum(SimulationPlan plan, int nodes) {
		Seeds.of(3).forEach((seed) -> {
			SimulatedMember member = form(plan, nodes, seed).members().get(0);
			call(member, 1);
			member.hub().stop(IDS, StopOptions.defaults());
			start(member);
			assertThat(call(member, 2)).as("seed %d", seed)
				.allSatisfy(
						(reply) -> assertThat(reply.getNow(null)).hasFieldOrPropertyWithValue("messages", List.of(2L)));
		});
	}

	private static SimulatedCluster form(SimulationPlan plan, int nodes, long seed) {
		SimulatedCluster cluster = new SimulatedCluster(new SimulatedWorld(seed), plan);
		for (int i = 1; i <= nodes; i++) {
			cluster.join("n" + i);
			cluster.world().run(Duration.ofSeconds(3));
		}
		start(cluster.members().get(0));
		return cluster;
	}

	private static SimulatedCluster isolateFirstNode(SimulationPlan plan, int nodes, long seed) {
		SimulatedCluster cluster = form(plan, nodes, seed);
		List<SimulatedMember> first = cluster.members().subList(0, 1);
		cluster.memberList().disconnect(first);
		cluster.split(first, Duration.ofSeconds(25));
		return cluster;
	}

	private static void start(SimulatedMember member) {
		member.hub()
			.start(IDS.stream().map((id) -> ProcessSpec.of(id, SimulationPlan.TYPE)).toList(), StartOptions.defaults());
		member.cluster().world().run(Duration.ofSeconds(2));
	}

	private static CompletableFuture<StopResult> stop(SimulatedMember member, Duration timeout) {
		CompletableFuture<StopResult> result = member.hub()
			.stop(IDS, StopOptions.defaults().withTimeout(timeout))
			.toCompletionStage()
			.toCompletableFuture();
		member.cluster().world().run(timeout.plusMillis(200));
		assertThat(result).isDone();
		return result;
	}

	private static List<CompletableFuture<Object>> call(SimulatedMember caller, long message) {
		List<CompletableFuture<Object>> replies = IDS.stream()
			.map((id) -> caller.hub().call(id, message, Object.class))
			.toList();
		caller.cluster().world().run(Duration.ofSeconds(2));
		return replies;
	}

}
