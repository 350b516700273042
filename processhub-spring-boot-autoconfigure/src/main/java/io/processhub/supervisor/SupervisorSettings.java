/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;

/**
 * The settings with which a hub supervises its processes.
 *
 * @param maxRestarts the maximum number of restarts of a process within the window
 * @param restartWindow the window over which restarts are counted
 * @param backoff the backoff before a restart
 * @param shutdownTimeout how long a process may take to stop, unless its type or spec
 * overrides this
 * @param mailboxCapacity the maximum number of messages that wait for one process
 * @param maxConcurrentStarts the maximum number of processes that start concurrently
 * @since 0.1.0
 */
public record SupervisorSettings(int maxRestarts, Duration restartWindow, Backoff backoff, Duration shutdownTimeout,
		int mailboxCapacity, int maxConcurrentStarts) {

	/**
	 * The exponential backoff before a restart. It grows with each restart within the
	 * window, and with each consecutive restart regardless of the window.
	 *
	 * @param initialDelay the delay before the first restart
	 * @param multiplier the factor by which each further delay grows
	 * @param maxDelay the maximum delay; after a crash that a message other than a
	 * timer's has caused, the delay is at most one second
	 * @param jitter the fraction of the delay, from 0 to 1, that is randomized
	 */
	public record Backoff(Duration initialDelay, double multiplier, Duration maxDelay, double jitter) {

	}

	/**
	 * Return the settings that apply when nothing is configured.
	 */
	public static SupervisorSettings defaults() {
		return new SupervisorSettings(100, Duration.ofSeconds(4),
				new Backoff(Duration.ofMillis(1), 2, Duration.ofSeconds(10), 0.2), Duration.ofSeconds(60), 10_000, 16);
	}

}
