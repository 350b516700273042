/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.processhub.time.HubScheduler;

/**
 * Divides time into the ten-second intervals in which {@link MethodStatistics} counts
 * messages. The intervals are aligned with the wall clock, so that the counts of
 * different nodes can be added up.
 */
final class Intervals {

	static final int SECONDS = 10;

	static final int COUNT = 30;

	/**
	 * The number of intervals that the statistics of the last minute cover: six complete
	 * intervals and the current one.
	 */
	static final int LAST_MINUTE = 7;

	private static final long NANOS = TimeUnit.SECONDS.toNanos(SECONDS);

	private final HubScheduler scheduler;

	private final long start;

	/**
	 * The reading of the monotonic clock at the beginning of the first interval.
	 */
	private final long origin;

	Intervals(HubScheduler scheduler) {
		this.scheduler = scheduler;
		this.start = scheduler.nanoTime();
		this.origin = this.start
				- TimeUnit.MILLISECONDS.toNanos(Math.floorMod(scheduler.currentTimeMillis(), SECONDS * 1000L));
	}

	long numberAt(long nanos) {
		return (nanos - this.origin) / NANOS;
	}

	long current() {
		return numberAt(this.scheduler.nanoTime());
	}

	/**
	 * Return the period that the statistics of the last minute really cover. It is 60 to
	 * 70 seconds long because it includes the current interval, and shorter just after
	 * the hub has started.
	 */
	Duration window() {
		long now = this.scheduler.nanoTime();
		return Duration.ofNanos(Math.min(now - this.start, (LAST_MINUTE - 1) * NANOS + (now - this.origin) % NANOS));
	}

}
