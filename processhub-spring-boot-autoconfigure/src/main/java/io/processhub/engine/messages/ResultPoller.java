/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.support.HubContext;

/**
 * Schedules further reads of the awaited results after this node has lost another node.
 * The lost node may still commit results behind a network partition, and may terminate
 * without ever announcing them. The interval grows with the time since the last loss.
 */
final class ResultPoller {

	private static final long MIN_INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();

	private static final long MAX_INTERVAL_NANOS = Duration.ofMinutes(5).toNanos();

	private final HubContext context;

	private final BooleanSupplier awaited;

	private final Runnable read;

	private @Nullable Long lostAt;

	/**
	 * Identifies the scheduled read, because {@link HubContext#pollLater} cannot be
	 * cancelled.
	 */
	private @Nullable Object scheduled;

	/**
	 * Create an instance.
	 * @param awaited whether any caller is waiting for a result
	 * @param read reads all awaited results
	 */
	ResultPoller(HubContext context, BooleanSupplier awaited, Runnable read) {
		this.context = context;
		this.awaited = awaited;
		this.read = read;
	}

	synchronized void onNodeLost() {
		this.lostAt = this.context.now();
		this.scheduled = null;
		scheduleIfNeeded();
	}

	synchronized void scheduleIfNeeded() {
		if (this.lostAt == null || this.scheduled != null || !this.awaited.getAsBoolean()) {
			return;
		}
		long interval = Math.max(MIN_INTERVAL_NANOS, Math.min(this.context.now() - this.lostAt, MAX_INTERVAL_NANOS));
		Object round = new Object();
		this.scheduled = round;
		this.context.pollLater(Duration.ofNanos(interval), () -> run(round));
	}

	private synchronized void run(Object round) {
		if (round.equals(this.scheduled)) {
			this.scheduled = null;
			scheduleIfNeeded();
			this.read.run();
		}
	}

}
