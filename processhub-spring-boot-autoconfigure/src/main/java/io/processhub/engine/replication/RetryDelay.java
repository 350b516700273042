/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.time.Duration;

import io.processhub.engine.support.HubContext;

/**
 * The exponential backoff between attempts to acquire a register. The jitter keeps two
 * competing nodes from preempting each other indefinitely.
 */
final class RetryDelay {

	private static final long FIRST_MICROS = 2_000;

	private static final int MAX_DOUBLINGS = 7;

	private RetryDelay() {
	}

	static Duration after(int failures, HubContext context) {
		long micros = FIRST_MICROS << Math.min(failures - 1, MAX_DOUBLINGS);
		return Duration.ofNanos(1000 * (micros + Math.floorMod(context.token() >> 1, micros)));
	}

}
