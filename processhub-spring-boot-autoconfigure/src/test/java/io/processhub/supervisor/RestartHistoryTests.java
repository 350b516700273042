/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import io.processhub.time.Backoff;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RestartHistory}.
 */
class RestartHistoryTests {

	private static final SupervisorSettings SETTINGS = new SupervisorSettings(2, Duration.ofNanos(10),
			SupervisorSettings.defaults().backoff(), Duration.ZERO, 1, 1);

	@Test
	void noMoreThanAllowedWithinTheWindow() {
		RestartHistory restarts = new RestartHistory(0);
		assertThat(restarts.admit(-5, true, SETTINGS)).isTrue();
		assertThat(restarts.admit(0, true, SETTINGS)).isTrue();
		assertThat(restarts.admit(5, true, SETTINGS)).isFalse();
		assertThat(restarts.admit(6, true, SETTINGS)).isTrue();
		assertThat(restarts.admit(10, true, SETTINGS)).isFalse();
		assertThat(restarts.admit(11, true, SETTINGS)).isTrue();
		assertThat(restarts.total()).isEqualTo(4);
	}

	@Test
	void delayGrowsToItsLimitAndIsShortenedByChance() {
		SupervisorSettings settings = new SupervisorSettings(5000, Duration.ofDays(1), SETTINGS.backoff(),
				Duration.ZERO, 1, 1);
		Backoff backoff = new Backoff(Duration.ofNanos(100), 3, Duration.ofNanos(1000), 0.5);
		RestartHistory restarts = new RestartHistory(0);
		restarts.admit(0, true, settings);
		assertThat(restarts.delay(backoff, 0, false)).hasNanos(100);
		assertThat(restarts.delay(backoff, 0.5, false)).hasNanos(75);
		restarts.admit(0, true, settings);
		assertThat(restarts.delay(backoff, 0, false)).hasNanos(300);
		restarts.admit(0, true, settings);
		restarts.admit(0, true, settings);
		assertThat(restarts.delay(backoff, 1, false)).hasNanos(500);
		for (int i = 0; i < 4000; i++) {
			restarts.admit(0, true, settings);
		}
		assertThat(restarts.delay(backoff, 0, false)).hasNanos(1000);
	}

	@Test
	void delayComesToItsLimitWhateverTheWindowIs() {
		SupervisorSettings settings = SupervisorSettings.defaults();
		Backoff backoff = new Backoff(Duration.ofMillis(1), 2, Duration.ofMinutes(1), 0);
		RestartHistory restarts = new RestartHistory(0);
		long now = 0;
		Duration delay = Duration.ZERO;
		for (int i = 0; i < 200; i++) {
			assertThat(restarts.admit(now, true, settings)).isTrue();
			delay = restarts.delay(backoff, 0, false);
			now += delay.plusMillis(50).toNanos();
		}
		assertThat(delay).hasMinutes(1);
		restarts.admit(now + Duration.ofMinutes(2).toNanos(), true, settings);
		assertThat(restarts.delay(backoff, 0, false)).as("after a run").hasMillis(1);
	}

	@Test
	void processThatWorksBetweenItsCrashesIsSoonBack() {
		Backoff backoff = new Backoff(Duration.ofMillis(1), 2, Duration.ofMinutes(1), 0);
		RestartHistory restarts = new RestartHistory(0);
		for (int second = 0; second < 100; second++) {
			assertThat(restarts.admit(Duration.ofSeconds(second).toNanos(), true, SupervisorSettings.defaults()))
				.isTrue();
			assertThat(restarts.delay(backoff, 0, false)).isLessThan(Duration.ofMillis(20));
		}
	}

	@Test
	void reasonsAreNewsOnce() {
		RestartHistory restarts = new RestartHistory(0);
		restarts.admit(0, true, SETTINGS);
		restarts.delay(SETTINGS.backoff(), 0, false);
		assertThat(restarts.shouldLogStackTrace(illegalState("a"))).isTrue();
		restarts.admit(1, true, SETTINGS);
		assertThat(restarts.shouldLogStackTrace(illegalState("b"))).isFalse();
		restarts.admit(12, true, SETTINGS);
		assertThat(restarts.shouldLogStackTrace(new IllegalArgumentException("b"))).isTrue();
		restarts.admit(13, true, SETTINGS);
		assertThat(restarts.shouldLogStackTrace(new IllegalArgumentException("b"))).as("at another place").isTrue();
	}

	private static IllegalStateException illegalState(String message) {
		return new IllegalStateException(message);
	}

	@Test
	void processThatNeverSucceedsWaitsLongerEachTimeHoweverLongItTries() {
		Backoff backoff = new Backoff(Duration.ofMillis(1), 2, Duration.ofSeconds(10), 0);
		RestartHistory restarts = new RestartHistory(0);
		int traces = 0;
		Duration delay = Duration.ZERO;
		for (long now = 1, i = 0; i < 20; i++) {
			assertThat(restarts.admit(now, false, SupervisorSettings.defaults())).isTrue();
			delay = restarts.delay(backoff, 0, false);
			traces += restarts.shouldLogStackTrace(new IllegalStateException("No connection within 2 s")) ? 1 : 0;
			now += delay.plusSeconds(2).toNanos();
		}
		assertThat(delay).hasSeconds(10);
		assertThat(traces).isOne();
	}

	@Test
	void processWaitsNoMoreThanASecondAfterAMessageThatIsGone() {
		Backoff backoff = new Backoff(Duration.ofMillis(1), 2, Duration.ofMinutes(1), 0);
		RestartHistory restarts = new RestartHistory(0);
		Duration delay = Duration.ZERO;
		for (long now = 0, i = 0; i < 30; i++) {
			assertThat(restarts.admit(now, true, SETTINGS)).isTrue();
			delay = restarts.delay(backoff, 0, true);
			now += delay.toNanos();
		}
		assertThat(delay).hasSeconds(1);
	}

}
