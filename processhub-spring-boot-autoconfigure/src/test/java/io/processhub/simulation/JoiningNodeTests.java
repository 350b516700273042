/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.annotation.Durability;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a node that already accepts processes, but still waits for the replies to its
 * announcement. The code of those processes may use the template.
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

}
