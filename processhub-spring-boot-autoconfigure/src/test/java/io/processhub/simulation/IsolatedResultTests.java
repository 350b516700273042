/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Simulates a node that completes a workflow behind a partition, and never returns.
 */
@Tag("integration")
@Tag("simulation")
class IsolatedResultTests {

	private static final String ID = ChildWorkflows.TYPE + "-1";

	private final SimulatedWorld world = new SimulatedWorld(1);

	private final SimulatedCluster cluster = new SimulatedCluster(this.world, new ChildWorkflowsPlan());

	private final SimulatedMember caller = this.cluster.join("a");

	private final SimulatedMember isolated = this.cluster.join("b");

	@BeforeEach
	void formCluster() {
		this.cluster.quiet();
		this.world.run(Duration.ofSeconds(5));
	}

	@Test
	void callerThatWaitedBeforeThePartitionReceivesTheResult() {
		CompletableFuture<String> result = result();
		isolate();
		completeAndShutDown();
		assertThat(result).isCompletedWithValue("value 0");
	}

	@Test
	void callerThatBeganToWaitDuringThePartitionReceivesTheResult() {
		isolate();
		CompletableFuture<String> result = result();
		completeAndShutDown();
		assertThat(result).isCompletedWithValue("value 0");
	}

	private CompletableFuture<String> result() {
		return this.caller.hub().reference(ID).result(String.class, Duration.ofDays(1));
	}

	private void isolate() {
		this.cluster.split(List.of(this.isolated), Duration.ofHours(1));
		this.world.run(Duration.ofSeconds(15));
	}

	/**
	 * Complete the workflow, and wait for its passivation so that no other node recovers
	 * the process.
	 */
	private void completeAndShutDown() {
		this.world.run(Duration.ofSeconds(1));
		this.isolated.hub().send(ID, true);
		this.world.run(Duration.ofSeconds(10));
		this.cluster.leave(this.isolated);
		this.world.run(Duration.ofSeconds(30));
	}

}
