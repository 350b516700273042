/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.test.ManualTime;
import io.processhub.time.HubScheduler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PauseDetector} on a machine whose clocks do not go alike.
 */
class PauseDetectorTests {

	private final ManualTime time = new ManualTime();

	private Duration ahead = Duration.ZERO;

	private int stalls;

	private int readsUntilPause;

	private final PauseDetector pulse = new PauseDetector(new Clocks(), () -> this.stalls++);

	@BeforeEach
	void start() {
		this.pulse.start();
		this.time.advance(Duration.ofMillis(150));
	}

	@Test
	void suspensionThatOnlyTheWallClockShowsIsAPause() {
		this.ahead = Duration.ofMillis(1500);
		assertThat(this.pulse.mayHandleMessages(this.time.nanoTime())).as("not even the first message is handled")
			.isFalse();
		this.time.advance(Duration.ofSeconds(1));
		assertThat(this.pulse.isStalled()).isTrue();
		this.pulse.recover();
		this.time.advance(Duration.ofSeconds(1));
		assertThat(this.pulse.mayHandleMessages(this.time.nanoTime())).isTrue();
		assertThat(this.stalls).isOne();
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3 })
	void pauseDuringAHeartbeatIsDetected(int reads) {
		this.readsUntilPause = reads;
		this.time.advance(Duration.ofSeconds(3));
		assertThat(this.stalls).isOne();
	}

	@Test
	void wallClockThatIsCorrectedIsNoPause() {
		for (int i = 0; i < 20; i++) {
			this.ahead = this.ahead.plusMillis(500);
			this.time.advance(Duration.ofMillis(100));
		}
		this.ahead = Duration.ofHours(-1);
		this.time.advance(Duration.ofMillis(100));
		assertThat(this.pulse.mayHandleMessages(this.time.nanoTime())).isTrue();
		assertThat(this.stalls).isZero();
	}

	/**
	 * A monotonic clock, and a wall clock that is ahead of it.
	 */
	private final class Clocks implements HubScheduler {

		@Override
		public long nanoTime() {
			long now = PauseDetectorTests.this.time.nanoTime();
			if (--PauseDetectorTests.this.readsUntilPause == 0) {
				PauseDetectorTests.this.time.skip(Duration.ofSeconds(2));
			}
			return now;
		}

		@Override
		public long currentTimeMillis() {
			return PauseDetectorTests.this.time.currentTimeMillis() + PauseDetectorTests.this.ahead.toMillis();
		}

		@Override
		public Cancellable schedule(Duration delay, Runnable task) {
			return PauseDetectorTests.this.time.schedule(delay, task);
		}

	}

}
