/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.time;

import java.time.Duration;

/**
 * Limits durations to a range that does not overflow a 64-bit nanosecond clock. A value
 * such as {@code ChronoUnit.FOREVER.getDuration()} can then be used to mean no limit.
 */
public final class Durations {

	/**
	 * The limit of a century, which is small enough that several limited durations can be
	 * added without overflow.
	 */
	private static final Duration MAX = Duration.ofDays(36_500);

	private Durations() {
	}

	/**
	 * Return the given duration, clamped to plus or minus a century.
	 */
	public static Duration bounded(Duration duration) {
		if (duration.isNegative()) {
			return (duration.compareTo(MAX.negated()) < 0) ? MAX.negated() : duration;
		}
		return (duration.compareTo(MAX) > 0) ? MAX : duration;
	}

}
