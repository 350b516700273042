/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.work;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * An adaptive spin wait, which yields in a short loop before the caller parks. Unparking
 * a thread takes longer than handling most messages, especially if its processor has gone
 * idle. A spinning thread yields to all others, so it only uses spare processor time.
 * <p>
 * Spinning is switched off if the awaited event rarely arrives in time, or if other
 * threads keep the processor for a whole time slice, in which case a parked thread would
 * wake up sooner. An occasional trial then checks whether conditions have changed.
 * Thread-safe; lost updates only make the score less precise.
 */
public final class AdaptiveSpinWait {

	/**
	 * While spinning is switched off, one in this many waits spins anyway, to find out
	 * whether spinning has become worthwhile. These trials are rare enough not to affect
	 * the 99th percentile of the latency.
	 */
	static final int TRIAL_INTERVAL = 256;

	private static final int MAX_CREDIT = 1024;

	/**
	 * The amount by which an unsuccessful spin reduces the {@link #credit}. A successful
	 * spin adds 1.
	 */
	private static final int MISS_PENALTY = 2;

	/**
	 * The amount by which the {@link #credit} is reduced if a spinning thread is
	 * descheduled for a long time.
	 */
	private static final int DESCHEDULED_PENALTY = 128;

	private static final long LONG_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

	private final int maxSpins;

	private final LongSupplier timedYield;

	/**
	 * The score that decides whether to spin. Spinning is on while the score is positive.
	 * Otherwise each wait decrements it, and one wait spins again after
	 * {@link #TRIAL_INTERVAL} waits.
	 */
	private int credit = 1;

	/**
	 * The number of times that a spinning thread was descheduled for a long time. A
	 * thread skips its {@link #DESCHEDULED_PENALTY} if this number changed while it was
	 * spinning, so a pause that hits many threads at once reduces the credit only once.
	 */
	private int deschedulings;

	/**
	 * Create a spin wait.
	 * @param maxSpins the maximum number of spins per wait, each of which takes less than
	 * a microsecond of processor time
	 */
	public AdaptiveSpinWait(int maxSpins) {
		this(maxSpins, AdaptiveSpinWait::timedYield);
	}

	/**
	 * Create a spin wait with a custom way of yielding.
	 * @param timedYield yields to other threads, and returns how many nanoseconds that
	 * took
	 */
	AdaptiveSpinWait(int maxSpins, LongSupplier timedYield) {
		this.maxSpins = maxSpins;
		this.timedYield = timedYield;
	}

	private static long timedYield() {
		long before = System.nanoTime();
		Thread.yield();
		return System.nanoTime() - before;
	}

	/**
	 * Spin briefly until a condition holds, unless spinning is switched off. The caller
	 * must check the condition again afterwards.
	 */
	public void await(BooleanSupplier arrived) {
		int before = this.credit;
		if (before <= 0 && before > 1 - TRIAL_INTERVAL) {
			this.credit = before - 1;
			return;
		}
		int earned = spin(arrived);
		int now = this.credit;
		int after = Math.max(0, Math.min(Math.max(0, now) + earned, MAX_CREDIT));
		if (after != now) {
			this.credit = after;
		}
	}

	private int spin(BooleanSupplier arrived) {
		int known = this.deschedulings;
		for (int i = 0; i < this.maxSpins; i++) {
			if (this.timedYield.getAsLong() > LONG_NANOS) {
				if (this.deschedulings != known) {
					return 0;
				}
				this.deschedulings = known + 1;
				return -DESCHEDULED_PENALTY;
			}
			if (arrived.getAsBoolean()) {
				return 1;
			}
		}
		return -MISS_PENALTY;
	}

}
