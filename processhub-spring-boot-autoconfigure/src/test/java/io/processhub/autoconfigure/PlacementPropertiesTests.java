/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.Map;
import java.util.UUID;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import io.processhub.ProcessHubOperations;
import io.processhub.annotation.HubProcess;
import io.processhub.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the zone and the labels of a node, as an application sets them.
 */
@Tag("integration")
class PlacementPropertiesTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ProcessHubAutoConfiguration.class))
		.withPropertyValues("processhub.cluster.name=test-" + UUID.randomUUID(),
				"processhub.cluster.port=" + FreePorts.firstOf(2), "processhub.cluster.port-count=2")
		.withUserConfiguration(Renderer.class);

	@Test
	void processRunsOnTheNodeThatHasTheLabelsOfItsTypeAndItsSpec() {
		ApplicationContextRunner nodes = this.runner.withPropertyValues("processhub.hubs.default.processes[0].id=film",
				"processhub.hubs.default.processes[0].type=renderer",
				"processhub.hubs.default.processes[0].labels=region=eu");
		nodes
			.withPropertyValues("processhub.cluster.zone=", "processhub.cluster.labels.gpu=",
					"processhub.cluster.labels.region=eu")
			.run((plain) -> {
				ProcessHubOperations hub = plain.getBean(ProcessHubOperations.class);
				assertThat(hub.zone(hub.localNode())).isEmpty();
				assertThat(hub.labels(hub.localNode())).isEqualTo(Map.of("region", "eu"));
				assertThat(hub.contains("film")).isFalse();
				nodes
					.withPropertyValues("processhub.cluster.zone=north", "processhub.cluster.labels.gpu=true",
							"processhub.cluster.labels.region=eu")
					.run((labelled) -> {
						ProcessHubOperations other = labelled.getBean(ProcessHubOperations.class);
						assertThat(other.lookup("film").orElseThrow().node()).isEqualTo(other.localNode());
						assertThat(hub.zone(other.localNode())).hasValue("north");
					});
			});
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			value = { "processhub.cluster.labels.gpu=two words | processhub.cluster.labels.gpu",
					"processhub.cluster.zone=${NO_SUCH_ZONE} | processhub.cluster.zone",
					"processhub.hubs.default.max-move-delay=-1s | max-move-delay",
					"needs=a b | The label 'a b' of the @HubProcess bean" })
	void mistakesAreNamed(String property, String text) {
		this.runner.withPropertyValues(property)
			.run((context) -> assertThat(FailureAnalyses.of(context.getStartupFailure()).getDescription())
				.contains(text));
	}

	@HubProcess(value = "renderer", labels = "${needs:gpu}")
	static class Renderer {

	}

}
