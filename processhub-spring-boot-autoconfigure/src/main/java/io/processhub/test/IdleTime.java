/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.time.Duration;
import java.util.function.Predicate;

/**
 * Determines how much time {@link ManualTime} can skip without running the heartbeats and
 * polls of the hubs.
 *
 * @param hasWorkWithin tests whether the polls may find work within a duration from now
 */
record IdleTime(Predicate<Duration> hasWorkWithin) {

	/**
	 * Never skips any time.
	 */
	static final IdleTime NONE = new IdleTime((duration) -> true);

	/**
	 * How long housekeeping runs after a regular task or a skip. This covers one round of
	 * the checkpoints, and of the polls for messages and reminders.
	 */
	static final long SETTLING_NANOS = Duration.ofMillis(1200).toNanos();

	/**
	 * How long housekeeping runs at the end of an advance. This also covers the slower
	 * rounds, such as those of anti-entropy and load reports.
	 */
	static final long FINAL_NANOS = Duration.ofSeconds(30).toNanos();

	private static final long PRECISION_NANOS = Duration.ofMillis(100).toNanos();

	/**
	 * Return the nanoseconds from now until shortly before the polls find work, but at
	 * most the given limit.
	 */
	long nanos(long limit) {
		long idle = 0;
		long step = PRECISION_NANOS;
		// Double the step until it reaches work, then halve it
		while (step < limit - idle && isIdleFor(idle + step)) {
			idle += step;
			step *= 2;
		}
		for (; step >= PRECISION_NANOS && idle < limit; step /= 2) {
			long next = idle + Math.min(step, limit - idle);
			idle = isIdleFor(next) ? next : idle;
		}
		return idle;
	}

	private boolean isIdleFor(long nanos) {
		return !this.hasWorkWithin.test(Duration.ofNanos(nanos));
	}

}
