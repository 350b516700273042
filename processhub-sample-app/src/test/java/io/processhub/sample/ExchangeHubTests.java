/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.ComponentScan.Filter;
import org.springframework.context.annotation.FilterType;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Import;

import io.processhub.ProcessHubOperations;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Exchange} as a process of a hub.
 */
@Tag("integration")
@ProcessHubTest(properties = "sample.replay.enabled=false",
		excludeFilters = @Filter(type = FilterType.REGEX, pattern = ".*\\.orders\\..*"))
@EnableConfigurationProperties(SampleProperties.class)
@Import(LiveProcesses.class)
class ExchangeHubTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private ManualTime time;

	@BeforeEach
	void tradeFiveRounds() {
		assertThat(watch(0, Duration.ofSeconds(1))).containsExactly(1L, 2L, 3L, 4L, 5L);
	}

	@Test
	void viewerResumesAfterItsLastRound() {
		assertThat(watch(3, Duration.ofMillis(200))).containsExactly(4L, 5L, 6L);
	}

	@Test
	void newViewerStartsWithTheCurrentRound() {
		assertThat(watch(0, Duration.ZERO)).containsExactly(5L);
	}

	@Test
	void viewerFromBeforeAFullRestartStartsWithTheCurrentRound() {
		assertThat(watch(1000, Duration.ZERO)).containsExactly(5L);
	}

	@Test
	void tradingPausesBeforeADisconnectedViewerCanMissARound() {
		this.time.advance(Duration.ofMinutes(1));
		assertThat(watch(5, Duration.ZERO)).startsWith(6L).hasSize(99);
		assertThat(watch(104, Duration.ofMillis(200))).containsExactly(105L);
	}

	@Test
	void historyIsBounded() {
		watch(5, Duration.ofSeconds(40));
		assertThat(watch(1, Duration.ZERO)).startsWith(6L).endsWith(205L).hasSize(200);
	}

	private List<Long> watch(long after, Duration duration) {
		List<Long> rounds = new CopyOnWriteArrayList<>();
		Disposable subscription = this.hub.client(Exchange.class, ExchangeProcess.ID)
			.prices(after)
			.subscribe((prices) -> rounds.add(prices.round()));
		this.tester.awaitQuiet();
		this.time.advance(duration);
		subscription.dispose();
		this.tester.awaitQuiet();
		return rounds;
	}

}
