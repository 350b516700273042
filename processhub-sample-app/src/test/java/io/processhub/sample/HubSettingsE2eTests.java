/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.http.HttpStatus;

import io.processhub.sample.DeviceController.StartReport;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * End-to-end tests for what a hub is told about its processes, on a real JVM.
 */
@Tag("strategy")
@Tag("slow")
@Tag("extended")
class HubSettingsE2eTests {

	private static final String OPTION = "--processhub.hubs.default.";

	@RegisterExtension
	static final SampleCluster cluster = new SampleCluster("512m", "--sample.replay.enabled=false",
			"--sample.device.latency=200ms", OPTION + "max-concurrent-starts=1", OPTION + "processes[0].id=fixed",
			OPTION + "processes[0].type=device");

	@Test
	void deviceOfTheConfigurationRunsAndOthersStartOneByOne() {
		SampleNode node = cluster.addNode();
		node.get("/api/devices/fixed/state").expect(HttpStatus.OK);
		StartReport report = node.post("/api/devices?count=10&prefix=queued")
			.expect(HttpStatus.CREATED)
			.as(StartReport.class);
		assertThat(report.millis()).isGreaterThanOrEqualTo(2000);
	}

}
