/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.time.Duration;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.http.HttpStatus;

import io.processhub.sample.ClusterController.WhereAmI;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * End-to-end tests for how nodes learn of changes, on real JVMs.
 */
@Tag("strategy")
@Tag("slow")
@Tag("extended")
class SyncIntervalE2eTests {

	private static final int SIZE = 100;

	private static final int ROUNDS = 4;

	private static final String OPTION = "--processhub.hubs.default.synchronization.";

	@RegisterExtension
	static final SampleCluster cluster = new SampleCluster("512m", "--sample.replay.enabled=false");

	@Test
	void nodesThatNeverCompareTellEachOther() {
		cluster.startAnew(OPTION + "strategy=pubsub", OPTION + "sync-interval=1h");
		cluster.ensureNodes(2);
		cluster.node(0).post("/api/devices?count=%d&prefix=told".formatted(SIZE)).expect(HttpStatus.CREATED);
		SampleCluster.await(Duration.ofSeconds(5))
			.untilAsserted(() -> assertThat(cluster.node(1).whereAmI()).returns(SIZE, WhereAmI::size));
	}

	/**
	 * Nobody tells the second node anything: the first puts its news into a map that the
	 * other does not look into, and never compares.
	 */
	@Test
	void nodeThatComparesByItselfKnowsEverythingAfterAnInterval() {
		cluster.startAnew();
		SampleNode silent = cluster.addNode(OPTION + "strategy=replicated-map", OPTION + "sync-interval=1h");
		SampleNode comparing = cluster.addNode(OPTION + "strategy=gossip", OPTION + "restricted-init=false",
				OPTION + "sync-interval=1s");
		for (int round = 1; round <= ROUNDS; round++) {
			silent.post("/api/devices?count=%d&prefix=round-%d".formatted(SIZE, round)).expect(HttpStatus.CREATED);
			int size = round * SIZE;
			SampleCluster.await(Duration.ofSeconds(5))
				.untilAsserted(() -> assertThat(comparing.whereAmI()).returns(size, WhereAmI::size));
		}
	}

}
