/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.nio.file.Path;
import java.time.Duration;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a rolling upgrade to a version of Spring Boot that manages another minor
 * version of Hazelcast. The system property {@code sample.upgraded} names a directory
 * with two builds of the sample for that version: {@code managed.jar} with the Hazelcast
 * that Spring Boot manages, and {@code pinned.jar} with the one that the manual pins.
 */
@Tag("application")
@Tag("slow")
@Tag("extended")
@EnabledIfSystemProperty(named = "sample.upgraded", matches = ".+",
		disabledReason = "'.ci/full versions' builds the applications for this test")
class SpringBootUpgradeE2eTests {

	private static final Duration EXIT_TIMEOUT = Duration.ofMinutes(2);

	@RegisterExtension
	static final SampleCluster cluster = new SampleCluster("512m", "--sample.replay.enabled=false",
			RollingRestart.PATIENCE);

	@Test
	void upgradeIsRefusedUntilHazelcastIsPinnedAndThenLosesNothing() {
		UnpackedSample managed = unpack("managed");
		UnpackedSample pinned = unpack("pinned");
		assertThat(springBoot(pinned)).isEqualTo(springBoot(managed))
			.isNotEqualTo(springBoot(UnpackedSample.present()));
		cluster.ensureNodes(3);

		cluster.use(() -> managed);
		SampleNode refused = cluster.launch();
		assertThat(refused.awaitExit(EXIT_TIMEOUT)).isEqualTo(1);
		assertThat(refused.log()).contains("APPLICATION FAILED TO START", "'hazelcast.version' in the build");

		cluster.use(() -> pinned);
		RollingRestart.under("upgrade to " + springBoot(pinned), cluster.nodes(), (node) -> {
			node.terminate();
			assertThat(node.awaitExit(EXIT_TIMEOUT)).isIn(0, 143);
			return cluster.addNode();
		});
	}

	private static UnpackedSample unpack(String name) {
		Path directory = Path.of(System.getProperty("sample.upgraded"));
		return new UnpackedSample(directory.resolve(name + ".jar"), directory.resolve(name)).unpack();
	}

	private static String springBoot(UnpackedSample sample) {
		return sample.libraries()
			.stream()
			.map((library) -> library.getFileName().toString())
			.filter((name) -> name.matches("spring-boot-\\d.*"))
			.findFirst()
			.orElseThrow();
	}

}
