/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.work;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Waits for a moment without sleeping, as long as that pays. To wake a thread takes
 * longer than most messages, above all if its processor has gone idle. A thread that
 * looks out gives way to every other, so it only uses a processor that is to spare.
 * <p>
 * It does not pay if what is awaited seldom comes in time, or if other threads keep the
 * processor for a whole time slice: a thread that sleeps would be woken before that ends.
 * Then only an occasional wait tries whether that has changed. Thread-safe; updates that
 * get lost only blur the count.
 *
 * @since 0.1.0
 */
public final class Lookout {

	/**
	 * One in so many waits is a trial, while it does not pay. So few that they are not
	 * among the slowest percent.
	 */
	static final int TRIAL = 256;

	private static final int MAX_CREDIT = 1024;

	/**
	 * What a wait in vain costs; a successful one earns 1.
	 */
	private static final int IN_VAIN = 2;

	/**
	 * What it costs to have lost the processor for long.
	 */
	private static final int DISPLACED = 128;

	private static final long LONG_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

	private final int looks;

	private final LongSupplier giveWay;

	/**
	 * Positive while it pays; otherwise it counts down the waits since the last trial.
	 */
	private int credit = 1;

	/**
	 * How often the processor was lost for long. What has held up many threads at once
	 * counts once.
	 */
	private int displacements;

	/**
	 * Create a lookout.
	 * @param looks how often to look, which takes less than a microsecond of processor
	 * time each
	 */
	public Lookout(int looks) {
		this(looks, Lookout::giveWay);
	}

	/**
	 * Create a lookout.
	 * @param giveWay lets other threads run, and returns how many nanoseconds that took
	 */
	Lookout(int looks, LongSupplier giveWay) {
		this.looks = looks;
		this.giveWay = giveWay;
	}

	private static long giveWay() {
		long before = System.nanoTime();
		Thread.yield();
		return System.nanoTime() - before;
	}

	/**
	 * Wait for a moment, unless that does not pay.
	 * @param arrived whether what is awaited is there
	 */
	public void await(BooleanSupplier arrived) {
		int before = this.credit;
		if (before <= 0 && before > 1 - TRIAL) {
			this.credit = before - 1;
			return;
		}
		int earned = look(arrived);
		int now = this.credit;
		int after = Math.max(0, Math.min(Math.max(0, now) + earned, MAX_CREDIT));
		if (after != now) {
			this.credit = after;
		}
	}

	private int look(BooleanSupplier arrived) {
		int known = this.displacements;
		for (int i = 0; i < this.looks; i++) {
			if (this.giveWay.getAsLong() > LONG_NANOS) {
				if (this.displacements != known) {
					return 0;
				}
				this.displacements = known + 1;
				return -DISPLACED;
			}
			if (arrived.getAsBoolean()) {
				return 1;
			}
		}
		return -IN_VAIN;
	}

}
