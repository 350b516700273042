/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.time.Duration;
import java.util.Set;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.http.HttpStatus;

import io.processhub.sample.DeviceController.Counter;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * End-to-end tests for hot swap of devices that take long to start and to hand over, on
 * real JVMs.
 */
@Tag("strategy")
@Tag("slow")
@Tag("extended")
class HotSwapLimitsE2eTests {

	private static final int SIZE = 16;

	private static final Set<String> IDS = SampleCluster.ids("slow", SIZE);

	private static final String OPTION = "--processhub.hubs.default.migration.";

	@RegisterExtension
	static final SampleCluster cluster = new SampleCluster("512m", "--sample.replay.enabled=false",
			"--processhub.hubs.default.supervisor.shutdown-timeout=1s", OPTION + "strategy=hot-swap");

	/**
	 * Each limit is longer than its default, and the devices need it.
	 */
	@Test
	void slowDevicesMoveAndTheirStateOutlivesTheirNewNode() {
		SampleNode first = start(OPTION + "handover-data-wait=30s", OPTION + "child-migration-timeout=60s",
				OPTION + "retention=60s", "--sample.device.latency=6s");
		SampleNode added = cluster.addNode();
		SampleCluster.await(Duration.ofSeconds(40)).until(() -> added.whereAmI().live() > 0);
		cluster.awaitSettled(SIZE, Duration.ofSeconds(40));
		assertThat(first.log()).doesNotContain("was aborted");
		SampleCluster.await(Duration.ofSeconds(20)).during(Duration.ofSeconds(6)).until(added::isReady);
		added.kill();
		cluster.awaitSettled(SIZE, Duration.ofSeconds(40));
		assertEachHasCounted(first, 2);
	}

	@Test
	void devicesThatDoNotComeUpOnTheNewNodeGoOnWhereTheyWere() {
		SampleNode first = start(OPTION + "handover-data-wait=1s", OPTION + "child-migration-timeout=3s",
				OPTION + "retention=1s");
		cluster.addNode("--sample.device.latency=1h");
		SampleCluster.await(Duration.ofSeconds(30)).until(() -> first.log().contains("was aborted"));
		assertEachHasCounted(first, 2);
	}

	private static SampleNode start(String... args) {
		cluster.startAnew(args);
		SampleNode first = cluster.addNode();
		first.post("/api/devices?count=%d&prefix=slow".formatted(SIZE)).expect(HttpStatus.CREATED);
		assertEachHasCounted(first, 1);
		return first;
	}

	private static void assertEachHasCounted(SampleNode node, long times) {
		assertThat(IDS).allSatisfy((id) -> assertThat(node.post("/api/devices/" + id + "/increments").as(Counter.class))
			.isEqualTo(new Counter(id, times)));
	}

}
