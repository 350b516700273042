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
 * End-to-end tests for what someone on call does, as in the guide to operating hubs.
 */
@Tag("integration")
@Tag("application")
class OperatingE2eTests {

	private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";

	private static final String READING = """
			{"time": "2026-01-01T00:00:00", "temperature": 21.5, "humidity": 40}""";

	@RegisterExtension
	static final SampleCluster cluster = new SampleCluster("512m", "--sample.replay.enabled=false",
			"--spring.profiles.active=tracing", "--processhub.node-name={name}");

	@Test
	void findsProcessAndWhyItMoved() {
		cluster.ensureNodes(2);
		SampleNode asked = cluster.node(0);
		SampleNode other = cluster.node(1);
		asked.post("/api/devices?count=100&prefix=lamp").expect(HttpStatus.CREATED);
		String id = other.live().get(0).id();
		assertThat(asked.get("/actuator/processhub/default/processes/" + id).body()).contains(other.name());

		asked
			.postJson("/api/devices/" + id + "/readings", READING, "traceparent",
					"00-" + TRACE + "-00f067aa0ba902b7-01")
			.expect(HttpStatus.OK);
		assertThat(other.log().lines().filter((line) -> line.contains("Took "))).singleElement()
			.asString()
			.contains(TRACE);

		other.kill();
		SampleCluster.await(Duration.ofSeconds(20))
			.untilAsserted(() -> assertThat(asked.get("/actuator/processhub/default/processes/" + id).body())
				.contains("Taken over by " + asked.name() + ", because " + other.name() + " was lost"));
		SampleCluster.await(Duration.ofSeconds(20))
			.untilAsserted(() -> assertThat(asked.get("/actuator/prometheus").body()).containsPattern(
					"processhub_starts_total\\{[^}]*cause=\"taken-over\"[^}]*outcome=\"started\"[^}]*} [1-9]"));
	}

}
