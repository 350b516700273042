/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.database;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.test.ManualTime;
import io.processhub.time.HubScheduler;
import io.processhub.time.HubScheduler.Cancellable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link StoreTime}.
 */
@ExtendWith(OutputCaptureExtension.class)
class StoreTimeTests {

	private final ManualTime database = new ManualTime();

	private final AtomicInteger reads = new AtomicInteger();

	private final NodeClock node = new NodeClock();

	private Duration latency = Duration.ZERO;

	private final StoreTime time = new StoreTime(this.node, "shop", () -> {
		this.reads.incrementAndGet();
		Instant now = this.database.clock().instant();
		this.database.skip(this.latency);
		return now;
	}, Runnable::run);

	@ParameterizedTest
	@CsvSource({ "100, 100, false", "90000, 250, true", "-90000, -250, true" })
	void skewBeyondTheToleranceIsCorrectedAndLogged(long skew, long remaining, boolean logged, CapturedOutput output) {
		this.node.skew = skew;
		this.time.refresh();
		assertThat(error()).isEqualTo(remaining);
		assertThat(output.getAll().contains("The clock of this node is")).isEqualTo(logged);
	}

	@Test
	void jumpOfTheWallClockIsCorrectedBeforeTheNextMeasurement() {
		this.time.refresh();
		this.node.skew = 90_000;
		assertThat(error()).isEqualTo(250);
	}

	@Test
	void suspendedMachineMeasuresAgainAtOnce() {
		this.time.refresh();
		this.node.suspended = Duration.ofHours(1);
		this.database.skip(this.node.suspended);
		this.time.refresh();
		assertThat(error()).isZero();
	}

	@Test
	void slowReplyDoesNotReplaceAPreciseMeasurement() {
		this.node.skew = 90_000;
		this.time.refresh();
		this.latency = Duration.ofSeconds(8);
		for (int second = 0; second < 30; second++) {
			this.database.skip(Duration.ofSeconds(1));
			this.time.refresh();
		}
		assertThat(this.reads).hasValue(2);
		assertThat(error()).isEqualTo(250);
	}

	private long error() {
		return this.time.sharedTimeMillis() - this.database.currentTimeMillis();
	}

	private final class NodeClock implements HubScheduler {

		private long skew;

		private Duration suspended = Duration.ZERO;

		@Override
		public long nanoTime() {
			return StoreTimeTests.this.database.nanoTime() - this.suspended.toNanos();
		}

		@Override
		public long currentTimeMillis() {
			return StoreTimeTests.this.database.currentTimeMillis() + this.skew;
		}

		@Override
		public Cancellable schedule(Duration delay, Runnable task) {
			throw new UnsupportedOperationException();
		}

	}

}
