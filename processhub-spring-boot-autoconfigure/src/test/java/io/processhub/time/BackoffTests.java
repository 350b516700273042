/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.time;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Backoff}.
 */
class BackoffTests {

	private final Backoff backoff = Backoff.exponential(Duration.ofMillis(100), Duration.ofMillis(500));

	@Test
	void delayDoublesUpToTheMaximum() {
		assertThat(IntStream.of(0, 1, 2, 3, Integer.MAX_VALUE)
			.mapToObj((retries) -> this.backoff.nominalDelay(retries).toMillis()))
			.containsExactly(100L, 200L, 400L, 500L, 500L);
	}

	@Test
	void fixedDelayDoesNotGrow() {
		assertThat(Backoff.fixed(Duration.ofSeconds(1)).nominalDelay(50)).hasSeconds(1);
	}

	@Test
	void jitterSpreadsTheDelaysBelowTheNominalOne() {
		Random random = new Random(1);
		List<Long> delays = Stream.generate(() -> this.backoff.delay(9, random).toMillis()).limit(500).toList();
		assertThat(delays).allMatch((delay) -> delay >= 400 && delay <= 500)
			.anyMatch((delay) -> delay < 410)
			.anyMatch((delay) -> delay > 490);
	}

}
