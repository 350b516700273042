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

import static org.assertj.core.api.Assertions.assertThat;

/**
 * End-to-end tests for devices that stay where they are, on real JVMs with one point each
 * on the ring of hashes.
 */
@Tag("strategy")
@Tag("slow")
@Tag("extended")
class StickyE2eTests {

	private static final int SIZE = 300;

	@RegisterExtension
	static final SampleCluster cluster = new SampleCluster("512m", "--sample.replay.enabled=false",
			"--processhub.node-name={name}", "--processhub.hubs.default.distribution.strategy=sticky",
			"--processhub.hubs.default.distribution.virtual-nodes=1");

	@Test
	void newNodeGetsItsShareWhenToldTo() {
		cluster.ensureNodes(2);
		cluster.node(0).post("/api/devices?count=%d&prefix=sticky".formatted(SIZE)).expect(HttpStatus.CREATED);
		cluster.awaitSettled(SIZE, Duration.ofSeconds(10));
		assertThat(Math.abs(cluster.node(0).whereAmI().live() - SIZE / 2)).as("far from even").isGreaterThan(SIZE / 8);
		SampleNode added = cluster.addNode();
		cluster.awaitSettled(SIZE, Duration.ofSeconds(20));
		assertThat(added.whereAmI().live()).as("nothing moves by itself").isZero();
		cluster.node(0).post("/api/rebalance").expect(HttpStatus.OK);
		cluster.awaitSettled(SIZE, Duration.ofSeconds(20));
		assertThat(added.whereAmI().live()).isPositive();
		cluster.assertEachRunsOnce(SampleCluster.ids("sticky", SIZE));
	}

}
