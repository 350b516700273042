/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.direct;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Detects that outgoing messages no longer reach a member. A direct connection counts as
 * working if any packet arrives on it, because a working connection loses nothing. The
 * fallback transport counts as working only if messages are acknowledged, because it can
 * lose one batch and still deliver the following ones. Not thread-safe.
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
	 * Create a detector that reports a stall after half the heartbeat timeout, limited to
	 * between one and three seconds. The hub's heartbeats can then switch to the fallback
	 * transport before this node is declared dead.
	 * @param clock the monotonic clock, in nanoseconds
	 * @param heartbeatTimeout the time without a heartbeat after which a member is
	 * declared dead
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
