/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;

import io.processhub.time.Backoff;

/**
 * The settings with which a hub supervises its processes.
 *
 * @param maxRestarts the maximum number of restarts of a process within the window
 * @param restartWindow the window over which restarts are counted
 * @param backoff the backoff before a restart. It grows with each restart within the
 * window, and with each consecutive restart regardless of the window
 * @param shutdownTimeout how long a process may take to stop, unless its type or spec
 * overrides this
 * @param mailboxCapacity the maximum number of messages that wait for one process
 * @param maxConcurrentStarts the maximum number of processes that start concurrently
 */
public record SupervisorSettings(int maxRestarts, Duration restartWindow, Backoff backoff, Duration shutdownTimeout,
		int mailboxCapacity, int maxConcurrentStarts) {

	/**
	 * Return the settings that apply when nothing is configured.
	 */
	public static SupervisorSettings defaults() {
		return new SupervisorSettings(100, Duration.ofSeconds(4),
				new Backoff(Duration.ofMillis(1), 2, Duration.ofSeconds(10), 0.2), Duration.ofSeconds(60), 10_000, 16);
	}

}
