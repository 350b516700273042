/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.processhub.diagnostics.Histogram.Failure;
import io.processhub.observation.MethodFigures;
import io.processhub.test.ManualTime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Percentage.withPercentage;

/**
 * Tests for {@link MethodStatistics}.
 */
class MethodStatisticsTests {

	private final ManualTime time = new ManualTime();

	private final List<MethodFigures> found = new ArrayList<>();

	private final MessageStatistics statistics = new MessageStatistics(this.time, this.found::add);

	private final MethodStatistics method = this.statistics.of("order", "Order.pay");

	@Test
	void percentilesHaveTheDocumentedAccuracy() {
		for (long micros = 8; micros < 3_600_000_000L; micros += 1 + micros / 9) {
			Histogram histogram = new Histogram();
			histogram.recordDuration(1000 * micros);
			assertThat(histogram.percentile(0.5).toNanos()).isCloseTo(1000 * micros, withPercentage(13));
		}
	}

	@Test
	void slowHandlersShowInTheHighPercentileOnly() {
		IntStream.range(0, 98).forEach((index) -> handle(10));
		handle(5000);
		handle(5000);
		assertThat(this.method.duration(0.5).toMillis()).isBetween(9L, 11L);
		assertThat(this.method.duration(0.99).toMillis()).isBetween(4400L, 5600L);
	}

	@Test
	void oldMessagesLeaveTheHistoryButNotTheTotals() {
		for (int i = 0; i < 100; i++) {
			handle(10);
			this.method.failed(this.time.nanoTime(), Failure.TIMEOUT);
			pass(Duration.ofSeconds(10));
		}
		assertThat(this.method.history().lastMinute().handled()).isEqualTo(6);
		pass(Duration.ofMinutes(5));
		assertThat(this.statistics.histories()).isEmpty();
		assertThat(this.method.duration(0.5)).isZero();
		assertThat(this.method.handled()).isEqualTo(100);
		assertThat(this.method.timeouts()).isEqualTo(100);
	}

	@Test
	void numberOfMethodsIsBounded() {
		IntStream.range(0, 2 * MessageStatistics.MAX_METHODS)
			.forEach((index) -> this.statistics.of("order", "m" + index));
		assertThat(this.found).hasSize(MessageStatistics.MAX_METHODS + 1);
		assertThat(this.statistics.of("order", "Order.pay")).isSameAs(this.method);
		assertThat(this.statistics.of("order", "late").method()).isEqualTo("other");
	}

	private void handle(long millis) {
		this.method.handled(this.time.nanoTime(), Duration.ofMillis(millis).toNanos());
	}

	private void pass(Duration duration) {
		this.time.advance(duration, () -> {
		});
	}

}
