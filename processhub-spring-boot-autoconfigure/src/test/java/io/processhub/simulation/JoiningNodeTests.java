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

import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.annotation.Durability;
import io.processhub.testing.DurabilitySource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a hub in which a node has not finished its start. Such a node may already accept
 * processes, whose code may use the template.
 */
@Tag("integration")
@Tag("simulation")
class JoiningNodeTests {

	private final SimulatedWorld world = new SimulatedWorld(1);

	@ParameterizedTest
	@DurabilitySource
	void templateWorksAsSoonAsTheNodeAcceptsProcesses(Durability durability) {
		SimulatedMember first = startFirstNode(durability);
		SimulatedCluster cluster = first.cluster();
		first.hub().start(List.of(ProcessSpec.of("p", SimulationPlan.TYPE)), StartOptions.defaults());
		SimulatedMember joining = cluster.join("n2");
		assertThat(this.world.runUntil(
				() -> joining.hub().nodes().stream().filter(joining.hub()::takesProcesses).count() == 2,
				Duration.ofSeconds(10)))
			.isTrue();
		assertThat(joining.isUp()).isFalse();
		CompletableFuture<Object> reply = joining.hub().call("p", 1L, Object.class);
		this.world.run(Duration.ofSeconds(2));
		assertThat(reply).isCompleted();
	}

	@Test
	void nodeThatIsDrainedWhileItJoinsStaysDrained() {
		SimulatedMember first = startFirstNode(Durability.STORE);
		SimulatedCluster cluster = first.cluster();
		SimulatedMember joining = cluster.join("n2");
		assertThat(this.world.runUntil(() -> first.hub().nodes().size() == 2, Duration.ofSeconds(10))).isTrue();
		assertThat(joining.isUp()).isFalse();
		CompletableFuture<Void> drained = first.hub().drain("n2");
		this.world.run(Duration.ofSeconds(5));
		assertThat(drained).isCompleted();
		assertThat(joining.isUp()).isTrue();
		assertThat(first.hub().takesProcesses(joining.hub().localNode())).isFalse();
	}

	@Test
	void storedProcessesRunAfterAFullRestartWhileAnotherNodeWaitsForItsAdmission() {
		SimulatedMember crashed = startFirstNode(Durability.STORE);
		SimulatedCluster cluster = crashed.cluster();
		List<String> ids = IntStream.range(0, 30).mapToObj((i) -> "p" + i).toList();
		crashed.hub()
			.start(ids.stream().map((id) -> ProcessSpec.of(id, SimulationPlan.TYPE)).toList(), StartOptions.defaults());
		this.world.run(Duration.ofSeconds(3));
		cluster.crash(crashed);
		this.world.run(Duration.ofSeconds(20));
		SimulatedMember first = cluster.join("n2");
		assertThat(this.world.runUntil(() -> cluster.memberList().hasOnly(first.side()), Duration.ofSeconds(10)))
			.isTrue();
		SimulatedMember waiting = cluster.join("n3");
		cluster.memberList().disconnect(List.of(first, waiting));
		this.world.run(Duration.ofSeconds(5));
		assertThat(waiting.isUp()).isFalse();
		assertThat(cluster.ledger().running()).containsOnlyKeys(ids);
	}

	@ParameterizedTest
	@DurabilitySource
	void memberWithoutTheDatabaseLosesItsQuorumIfAPartitionHidesAnAdmission(Durability durability) {
		SimulatedMember first = startFirstNode(durability);
		SimulatedCluster cluster = first.cluster();
		cluster.memberList().disconnect(List.of(first));
		cluster.join("n2");
		assertThat(this.world.runUntil(() -> cluster.memberList().memberIds().size() == 2, Duration.ofSeconds(10)))
			.isTrue();
		cluster.split(List.of(first), Duration.ofSeconds(30));
		this.world.run(Duration.ofSeconds(9));
		assertThat(first.hub().isPartitioned()).isTrue();
	}

	@Test
	void memberKeepsItsQuorumIfANodeJoinsAndCrashesDuringAnOutageOfTheDatabase() {
		SimulatedMember first = startFirstNode(Durability.STORE);
		SimulatedCluster cluster = first.cluster();
		SimulatedMember joining = cluster.join("n2");
		cluster.memberList().disconnect(List.of(first, joining));
		this.world.run(Duration.ofSeconds(3));
		cluster.crash(joining);
		this.world.run(Duration.ofSeconds(9));
		assertThat(first.hub().isPartitioned()).isFalse();
	}

	@Test
	void memberKeepsItsQuorumIfANodeJoinsAndCrashesWhileTheDatabaseIsReadOnly() {
		SimulatedMember first = startFirstNode(Durability.STORE);
		SimulatedCluster cluster = first.cluster();
		cluster.memberList().makeReadOnly();
		SimulatedMember joining = cluster.join("n2");
		this.world.run(Duration.ofSeconds(3));
		cluster.crash(joining);
		this.world.run(Duration.ofSeconds(9));
		assertThat(first.hub().isPartitioned()).isFalse();
	}

	private SimulatedMember startFirstNode(Durability durability) {
		SimulatedMember first = new SimulatedCluster(this.world, new StoreQuorumPlan(durability, 2)).join("n1");
		this.world.run(Duration.ofSeconds(3));
		return first;
	}

}
