/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.database;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.PeriodicTask;
import io.processhub.logging.EscapingLog;
import io.processhub.time.HubScheduler;
import io.processhub.time.HubScheduler.Cancellable;

/**
 * A scheduler whose {@linkplain #sharedTimeMillis() shared time} follows the clock of the
 * store. A measurement gives bounds for that clock, which advance with the monotonic
 * clock. The shared time is the wall clock of this node, clamped to these bounds. On a
 * node with a correct clock, the hub and the application therefore see the same time.
 */
public final class StoreTime implements HubScheduler {

	private static final Log logger = EscapingLog.of(StoreTime.class);

	private static final long TOLERANCE_MILLIS = 250;

	private static final long WARNING_MILLIS = 1000;

	private static final long MAX_AGE_MILLIS = 30_000;

	private final HubScheduler local;

	private final String hubId;

	private final InstantSource store;

	private final Executor executor;

	private volatile @Nullable Measurement last;

	private volatile boolean warned;

	/**
	 * Create a new {@code StoreTime}.
	 * @param executor reads the clock of the store, which blocks
	 */
	public StoreTime(HubScheduler local, String hubId, InstantSource store, Executor executor) {
		this.local = local;
		this.hubId = hubId;
		this.store = store;
		this.executor = executor;
	}

	/**
	 * Keep the measurement valid until the hub stops.
	 */
	public void start(HubContext context, NodeReadiness readiness) {
		new PeriodicTask(context, readiness, "read the clock of its process store", this::refresh)
			.start(Duration.ofSeconds(1));
	}

	/**
	 * Read the clock of the store, unless the last measurement is still valid.
	 */
	public CompletionStage<Void> refresh() {
		Measurement known = this.last;
		long now = monotonicMillis();
		// A jump of the wall clock may mean that the machine was suspended, in which case
		// the monotonic clock has stood still
		boolean valid = known != null && known.isPrecise() && now - known.at() < MAX_AGE_MILLIS
				&& Math.abs(currentTimeMillis() - now - known.localOffset()) <= TOLERANCE_MILLIS;
		return valid ? CompletableFuture.completedStage(null)
				: CompletableFuture.runAsync(this::measure, this.executor);
	}

	private void measure() {
		long sent = monotonicMillis();
		long time = this.store.millis();
		long received = monotonicMillis();
		Measurement next = new Measurement(received, time - received - TOLERANCE_MILLIS, time - sent + TOLERANCE_MILLIS,
				currentTimeMillis() - received);
		Measurement known = this.last;
		if (known == null || next.isPrecise() || next.contradicts(known)) {
			this.last = next;
			warnIfSkewed(next.localOffset() - (time - received));
		}
	}

	private void warnIfSkewed(long skew) {
		boolean skewed = Math.abs(currentTimeMillis() - sharedTimeMillis()) > WARNING_MILLIS;
		if (skewed && !this.warned) {
			logger.warn(("The clock of this node is %d ms %s the clock of the database. Hub '%s' follows the database "
					+ "for delays, timeouts and reminders. Synchronize both clocks, for example with NTP")
				.formatted(Math.abs(skew), (skew > 0) ? "ahead of" : "behind", this.hubId));
		}
		this.warned = skewed;
	}

	private long monotonicMillis() {
		return nanoTime() / 1_000_000;
	}

	@Override
	public long sharedTimeMillis() {
		Measurement known = this.last;
		long now = monotonicMillis();
		long wall = currentTimeMillis();
		return (known != null) ? Math.max(now + known.minOffset(), Math.min(wall, now + known.maxOffset())) : wall;
	}

	@Override
	public long nanoTime() {
		return this.local.nanoTime();
	}

	@Override
	public long currentTimeMillis() {
		return this.local.currentTimeMillis();
	}

	@Override
	public @Nullable Instant next(String cron, ZoneId zone, Instant after) {
		return this.local.next(cron, zone, after);
	}

	@Override
	public Cancellable schedule(Duration delay, Runnable task) {
		return this.local.schedule(delay, task);
	}

	@Override
	public HubScheduler housekeeping() {
		return this.local.housekeeping();
	}

	/**
	 * The offsets from the monotonic clock, in milliseconds: the bounds for the shared
	 * time, and the offset of the local wall clock.
	 */
	private record Measurement(long at, long minOffset, long maxOffset, long localOffset) {

		boolean isPrecise() {
			return this.maxOffset - this.minOffset <= 4 * TOLERANCE_MILLIS;
		}

		boolean contradicts(Measurement other) {
			return this.minOffset > other.maxOffset || this.maxOffset < other.minOffset;
		}

	}

}
