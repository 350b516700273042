/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.memory;

import java.util.concurrent.TimeUnit;

/**
 * Lowers the limit of a {@link ProcessBudget} while the heap is almost full. The budget
 * only estimates the size of a process, and cannot see caches in other fields, state that
 * is never serialized, or the processes of another application context.
 * <p>
 * The heap is only measured by garbage collections, which may be far apart. A measurement
 * therefore never rejects a process directly. It is converted into a limit for the
 * estimates, so that passivation makes room without waiting for the next collection.
 * <p>
 * Thread-safe.
 */
final class HeapLimit {

	/**
	 * The number of processes up to which the usage of the heap is attributed to the
	 * application.
	 */
	private static final int FEW_PROCESSES = 16;

	private static final double FULL = 0.85;

	private static final long SAMPLE_INTERVAL = TimeUnit.MILLISECONDS.toNanos(10);

	/**
	 * The minimum time between two reductions. A collector may need several collections
	 * to free the passivated processes, and each would otherwise passivate more.
	 */
	private static final long REDUCTION_INTERVAL = TimeUnit.SECONDS.toNanos(1);

	/**
	 * The time without a collection after which the limit rises by 1% per second. A JVM
	 * that is short of memory collects often, so the measured objects may be garbage by
	 * now.
	 */
	private static final long STALE_AFTER = TimeUnit.SECONDS.toNanos(10);

	private final HeapGauge gauge;

	private volatile long limit = Long.MAX_VALUE;

	private boolean sampled;

	private long sampledAt;

	private long live;

	/**
	 * The usage of the heap without processes.
	 */
	private long baseline;

	private long measuredLimit;

	private long measuredAt;

	private long reducedAt;

	HeapLimit(HeapGauge gauge) {
		this.gauge = gauge;
	}

	/**
	 * Return the limit, which is {@link Long#MAX_VALUE} while the heap has room.
	 */
	long get() {
		return this.limit;
	}

	/**
	 * Read the gauge and adjust the limit.
	 * @param now the current value of the monotonic clock
	 * @param used the estimated size of all processes
	 */
	synchronized void update(long now, long used, int processes) {
		if (this.sampled && now - this.sampledAt < SAMPLE_INTERVAL) {
			return;
		}
		HeapGauge.Reading reading = this.gauge.read();
		boolean collected = reading.live() != this.live;
		this.live = reading.live();
		this.sampledAt = now;
		if (!this.sampled || processes <= FEW_PROCESSES) {
			this.sampled = true;
			this.baseline = reading.occupied();
			this.limit = Long.MAX_VALUE;
		}
		else if (collected) {
			this.baseline = Math.min(this.baseline, this.live);
			adjust(now, used, reading.capacity());
		}
		else if (isLowered() && now - this.measuredAt > STALE_AFTER) {
			long seconds = TimeUnit.NANOSECONDS.toSeconds(now - this.measuredAt - STALE_AFTER);
			this.limit = (long) (this.measuredLimit * Math.pow(1.01, seconds));
		}
	}

	private void adjust(long now, long used, long capacity) {
		// If the application itself almost fills the heap, processes get half of the rest
		double ceiling = Math.max(FULL * capacity, (this.baseline + (double) capacity) / 2);
		double usage = (this.live - this.baseline) / (ceiling - this.baseline);
		if (!(usage > (isLowered() ? 0.75 : 1))) {
			this.limit = Long.MAX_VALUE;
			return;
		}
		// Assume that the processes own all heap above the baseline
		long fitting = (long) (used / usage);
		if (fitting >= this.limit) {
			this.limit = fitting;
		}
		else if (!isLowered() || now - this.reducedAt >= REDUCTION_INTERVAL) {
			this.limit = fitting;
			this.reducedAt = now;
		}
		this.measuredLimit = this.limit;
		this.measuredAt = now;
	}

	private boolean isLowered() {
		return this.limit != Long.MAX_VALUE;
	}

}
