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
import org.springframework.util.Assert;

import io.processhub.store.TakeRequest;
import io.processhub.store.TakeResult;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Simulates a store that fails when a starting process takes ownership of its row.
 */
@Tag("integration")
@Tag("simulation")
class FailedTakeTests {

	private final SimulatedWorld world = new SimulatedWorld(1);

	private int takes;

	@Test
	void singleFailureDelaysACallByLessThanHalfASecond() {
		CompletableFuture<?> reply = callWithFailures(1);
		this.world.run(Duration.ofMillis(500));
		assertThat(reply).isCompleted();
		assertThat(this.takes).isEqualTo(2);
	}

	@Test
	void lastingFailureIsRetriedAboutOnceASecond() {
		callWithFailures(Integer.MAX_VALUE);
		this.world.run(Duration.ofSeconds(2));
		int earlier = this.takes;
		this.world.run(Duration.ofSeconds(2));
		assertThat(this.takes - earlier).isBetween(2, 3);
	}

	private CompletableFuture<?> callWithFailures(int failures) {
		SimulatedCluster cluster = new SimulatedCluster(this.world, new WorkflowsPlan() {

			@Override
			SimulatedStore store(SimulatedWorld world) {
				return failingStore(failures);
			}

		});
		SimulatedMember member = cluster.join("a");
		this.world.run(Duration.ofSeconds(5));
		return member.hub().call(ChildWorkflows.TYPE + "-1", 60_000);
	}

	private SimulatedStore failingStore(int failures) {
		return new SimulatedStore(this.world, 0) {

			@Override
			public List<TakeResult> take(String hub, List<TakeRequest> requests) {
				Assert.state(++FailedTakeTests.this.takes > failures, "The connection is broken");
				return super.take(hub, requests);
			}

		};
	}

}
