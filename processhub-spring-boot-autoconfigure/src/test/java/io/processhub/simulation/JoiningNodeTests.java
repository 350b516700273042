/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.annotation.Durability;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a hub in which a node has not finished its start. Such a node may already accept
 * processes, whose code may use the template.
 */
@Tag("integration")
@Tag("simulation")
class JoiningNodeTests {

	@ParameterizedTest
	@EnumSource
	void templateWorksAsSoonAsTheNodeAcceptsProcesses(Durability durability) {
		SimulatedWorld world = new SimulatedWorld(1);
		SimulatedCluster cluster = new SimulatedCluster(world, new StoreQuorumPlan(durability, 2));
		SimulatedMember first = cluster.join("n1");
		world.run(Duration.ofSeconds(3));
		first.hub().start(List.of(ProcessSpec.of("p", SimulationPlan.TYPE)), StartOptions.defaults());
		SimulatedMember joining = cluster.join("n2");
		assertThat(
				world.runUntil(() -> joining.hub().nodes().stream().filter(joining.hub()::takesProcesses).count() == 2,
						Duration.ofSeconds(10)))
			.isTrue();
		assertThat(joining.isUp()).isFalse();
		CompletableFuture<Object> reply = joining.hub().call("p", 1L, Object.class);
		world.run(Duration.ofSeconds(2));
		assertThat(reply).isCompleted();
	}

	@Test
	void nodeThatIsDrainedWhileItJoinsStaysDrained() {
		SimulatedWorld world = new SimulatedWorld(1);
		SimulatedCluster cluster = new SimulatedCluster(world, new StoreQuorumPlan(Durability.STORE, 2));
		SimulatedMember first = cluster.join("n1");
		world.run(Duration.ofSeconds(3));
		SimulatedMember joining = cluster.join("n2");
		assertThat(world.runUntil(() -> first.hub().nodes().size() == 2, Duration.ofSeconds(10))).isTrue();
		assertThat(joining.isUp()).isFalse();
		CompletableFuture<Void> drained = first.hub().drain("n2");
		world.run(Duration.ofSeconds(5));
		assertThat(drained).isCompleted();
		assertThat(joining.isUp()).isTrue();
		assertThat(first.hub().takesProcesses(joining.hub().localNode())).isFalse();
	}

	@Test
	void storedProcessesRunAfterAFullRestartWhileAnotherNodeWaitsForItsAdmission() {
		SimulatedWorld world = new SimulatedWorld(1);
		SimulatedCluster cluster = new SimulatedCluster(world, new StoreQuorumPlan(Durability.STORE, 2));
		SimulatedMember crashed = cluster.join("n1");
		world.run(Duration.ofSeconds(3));
		List<String> ids = IntStream.range(0, 30).mapToObj((i) -> "p" + i).toList();
		crashed.hub()
			.start(ids.stream().map((id) -> ProcessSpec.of(id, SimulationPlan.TYPE)).toList(), StartOptions.defaults());
		world.run(Duration.ofSeconds(3));
		cluster.crash(crashed);
		world.run(Duration.ofSeconds(20));
		SimulatedMember first = cluster.join("n2");
		assertThat(world.runUntil(() -> cluster.memberList().hasOnly(first.side()), Duration.ofSeconds(10))).isTrue();
		SimulatedMember waiting = cluster.join("n3");
		cluster.memberList().disconnect(List.of(first, waiting));
		world.run(Duration.ofSeconds(5));
		assertThat(waiting.isUp()).isFalse();
		assertThat(cluster.ledger().running()).containsOnlyKeys(ids);
	}

	@ParameterizedTest
	@EnumSource
	void memberWithoutTheDatabaseLosesItsQuorumIfAPartitionHidesAnAdmission(Durability durability) {
		SimulatedWorld world = new SimulatedWorld(1);
		SimulatedCluster cluster = new SimulatedCluster(world, new StoreQuorumPlan(durability, 2));
		SimulatedMember first = cluster.join("n1");
		world.run(Duration.ofSeconds(3));
		cluster.memberList().disconnect(List.of(first));
		cluster.join("n2");
		assertThat(world.runUntil(() -> cluster.memberList().memberIds().size() == 2, Duration.ofSeconds(10))).isTrue();
		cluster.split(List.of(first), Duration.ofSeconds(30));
		world.run(Duration.ofSeconds(9));
		assertThat(first.hub().isPartitioned()).isTrue();
	}

	@Test
	void memberKeepsItsQuorumIfANodeJoinsAndCrashesDuringAnOutageOfTheDatabase() {
		SimulatedWorld world = new SimulatedWorld(1);
		SimulatedCluster cluster = new SimulatedCluster(world, new StoreQuorumPlan(Durability.STORE, 2));
		SimulatedMember first = cluster.join("n1");
		world.run(Duration.ofSeconds(3));
		SimulatedMember joining = cluster.join("n2");
		cluster.memberList().disconnect(List.of(first, joining));
		world.run(Duration.ofSeconds(3));
		cluster.crash(joining);
		world.run(Duration.ofSeconds(9));
		assertThat(first.hub().isPartitioned()).isFalse();
	}

	@Test
	void memberKeepsItsQuorumIfANodeJoinsAndCrashesWhileTheDatabaseIsReadOnly() {
		SimulatedWorld world = new SimulatedWorld(1);
		SimulatedCluster cluster = new SimulatedCluster(world, new StoreQuorumPlan(Durability.STORE, 2));
		SimulatedMember first = cluster.join("n1");
		world.run(Duration.ofSeconds(3));
		cluster.memberList().makeReadOnly();
		SimulatedMember joining = cluster.join("n2");
		world.run(Duration.ofSeconds(3));
		cluster.crash(joining);
		world.run(Duration.ofSeconds(9));
		assertThat(first.hub().isPartitioned()).isFalse();
	}

}
