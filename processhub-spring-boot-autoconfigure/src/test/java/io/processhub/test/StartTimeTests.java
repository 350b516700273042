/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.time.Duration;
import java.time.Instant;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ProcessHubTest#startTime()}.
 */
@ProcessHubTest(startTime = "2001-02-03T04:05:06+01:00")
class StartTimeTests {

	@Test
	void manualTimeStartsAtTheGivenInstant(@Autowired ManualTime time) {
		Instant start = Instant.parse("2001-02-03T03:05:06Z");
		// Time advances by itself while the hubs start
		assertThat(time.clock().instant()).isEqualTo(start.plus(Duration.ofNanos(time.nanoTime())));
	}

	@Configuration(proxyBeanMethods = false)
	static class NoProcesses {

	}

}
