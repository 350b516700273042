/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.time;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * The delays between the attempts of an operation. Jitter shortens each delay by a random
 * amount, so that nodes which have failed together do not retry together.
 *
 * @param initialDelay the delay before the first retry
 * @param multiplier the factor by which each further delay grows
 * @param maxDelay the maximum delay
 * @param jitter the fraction of the delay, from 0 to 1, that is randomized
 */
public record Backoff(Duration initialDelay, double multiplier, Duration maxDelay, double jitter) {

	private static final double DEFAULT_JITTER = 0.2;

	/**
	 * Create a backoff whose delay does not grow.
	 */
	public static Backoff fixed(Duration delay) {
		return new Backoff(delay, 1, delay, DEFAULT_JITTER);
	}

	/**
	 * Create a backoff whose delay doubles with each retry.
	 */
	public static Backoff exponential(Duration initialDelay, Duration maxDelay) {
		return new Backoff(initialDelay, 2, maxDelay, DEFAULT_JITTER);
	}

	public Backoff withJitter(double jitter) {
		return new Backoff(this.initialDelay, this.multiplier, this.maxDelay, jitter);
	}

	/**
	 * Return a delay without jitter, which is the upper bound of {@link #delay}.
	 * @param retries the number of retries so far
	 */
	public Duration nominalDelay(int retries) {
		double grown = this.initialDelay.toNanos() * Math.pow(this.multiplier, retries);
		return Duration.ofNanos((long) Math.min(grown, this.maxDelay.toNanos()));
	}

	/**
	 * Return the delay before the next retry.
	 * @param retries the number of retries so far
	 */
	public Duration delay(int retries, RandomGenerator random) {
		return jittered(nominalDelay(retries), random.nextDouble());
	}

	/**
	 * Apply the jitter to a delay.
	 * @param random a random number from 0 to 1
	 */
	public Duration jittered(Duration delay, double random) {
		return Duration.ofNanos((long) (delay.toNanos() * (1 - this.jitter * random)));
	}

}
