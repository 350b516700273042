/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.direct;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Detects that unacknowledged messages do not reach a member. The two transports need
 * different evidence. A working connection loses nothing, so any packet that arrives on
 * it proves that it is alive. The fallback can lose a single batch and deliver the
 * following ones, so only an acknowledgement proves progress there. Not thread-safe.
 */
final class StallDetector {

	static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

	private static final Duration MAX_TIMEOUT = Duration.ofSeconds(3);

	private static final Duration IDLE_AFTER = Duration.ofSeconds(1);

	private final LongSupplier clock;

	private final long timeout;

	private long lastLinkActivity;

	private long waitingSince;

	/**
	 * Create a new {@code StallDetector}.
	 * @param clock the monotonic clock, in nanoseconds
	 * @param heartbeatTimeout the timeout of the failure detection. The heartbeats of the
	 * hub must switch to the fallback well before it expires
	 */
	StallDetector(LongSupplier clock, Duration heartbeatTimeout) {
		this.clock = clock;
		this.timeout = Math.min(MAX_TIMEOUT.toNanos(), Math.max(IDLE_AFTER.toNanos(), heartbeatTimeout.toNanos() / 2));
	}

	/**
	 * Record that a connection was established, or that a packet has arrived on it.
	 */
	void linkActive() {
		this.lastLinkActivity = this.clock.getAsLong();
	}

	/**
	 * Restart the wait for an acknowledgement.
	 */
	void restart() {
		this.waitingSince = this.clock.getAsLong();
	}

	/**
	 * Return whether nothing has arrived on the connection lately, which is normal if the
	 * other member has nothing to send.
	 */
	boolean isLinkIdle() {
		return this.clock.getAsLong() - this.lastLinkActivity > IDLE_AFTER.toNanos();
	}

	boolean isLinkStalled() {
		return isFallbackStalled() && this.clock.getAsLong() - this.lastLinkActivity >= this.timeout;
	}

	boolean isFallbackStalled() {
		return this.clock.getAsLong() - this.waitingSince >= this.timeout;
	}

}
