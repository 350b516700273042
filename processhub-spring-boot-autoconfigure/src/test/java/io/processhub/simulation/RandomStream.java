/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.Random;

/**
 * The random numbers of one {@link Concern}. The algorithm of {@link Random} is
 * specified, so a seed gives the same numbers in every JVM.
 */
final class RandomStream {

	private final Random random;

	RandomStream(long seed, Concern concern) {
		// Random gives similar first numbers for adjacent seeds
		long mixed = (seed * 0x9E3779B97F4A7C15L + concern.name().hashCode()) * 0xBF58476D1CE4E5B9L;
		this.random = new Random(mixed ^ (mixed >>> 32));
	}

	int nextInt(int bound) {
		return this.random.nextInt(bound);
	}

	long nextLong() {
		return this.random.nextLong();
	}

	/**
	 * Return a duration of at least {@code fromMicros} and less than {@code toMicros}.
	 */
	Duration between(int fromMicros, int toMicros) {
		return Duration.ofNanos(nanosBetween(fromMicros, toMicros));
	}

	long nanosBetween(int fromMicros, int toMicros) {
		return (fromMicros + nextInt(toMicros - fromMicros)) * 1000L;
	}

	boolean chance(double probability) {
		return this.random.nextDouble() < probability;
	}

}
