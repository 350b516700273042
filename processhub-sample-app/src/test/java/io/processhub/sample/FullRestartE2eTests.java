/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.http.HttpStatus;

import io.processhub.sample.DeviceController.DeviceView;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for devices whose nodes are all killed at the same time.
 */
@Tag("application")
@Tag("slow")
@Tag("extended")
class FullRestartE2eTests {

	private static final int DEVICES = 20;

	private static final String NEW_DEVICES = "[{\"id\": \"lamp\", \"kind\": \"indoor\"}, {\"id\": \"broken\"}]";

	@RegisterExtension
	static final SampleCluster cluster = new SampleCluster("512m", "--sample.replay.enabled=false").withDatabase();

	@Test
	void whatWasStartedAndCountedIsThereAgain() {
		cluster.ensureNodes(2);
		SampleNode node = cluster.node(0);
		node.post("/api/devices?count=%d&prefix=meter".formatted(DEVICES)).expect(HttpStatus.CREATED);
		node.postJson("/api/devices", NEW_DEVICES).expect(HttpStatus.CREATED);
		node.delete("/api/devices/broken").expect(HttpStatus.NO_CONTENT);
		ExecutorService threads = Executors.newCachedThreadPool();
		CallLoad load = new CallLoad("meter", DEVICES, cluster.nodes(), threads);
		load.awaitMore(500);
		cluster.startAnew();
		load.stop();
		threads.shutdownNow();

		cluster.ensureNodes(2);
		Set<String> ids = new HashSet<>(SampleCluster.ids("meter", DEVICES));
		ids.add("lamp");
		cluster.awaitSettled(ids.size(), Duration.ofSeconds(30));
		cluster.assertEachRunsOnce(ids);
		load.assertNoneLost(cluster.node(1));
		assertThat(cluster.node(1).get("/api/devices/lamp").as(DeviceView.class).tag()).isEqualTo("indoor");
	}

}
