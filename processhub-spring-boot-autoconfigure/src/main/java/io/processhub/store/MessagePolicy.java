/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * How durable messages are written, retried and remembered.
 *
 * @param codec writes them
 * @param maxAttempts after how many attempts one has failed
 * @param initialDelay the pause after the first attempt
 * @param multiplier by how much each further pause is longer
 * @param maxDelay the longest pause
 * @param keepKeys for how long the key of a handled message is kept
 * @since 0.1.0
 */
public record MessagePolicy(StoreCodec codec, int maxAttempts, Duration initialDelay, double multiplier,
		Duration maxDelay, Duration keepKeys) {

	/**
	 * Return the pause before the next attempt.
	 * @param attempts how many have failed
	 * @return the pause, or {@code null} if there is no next one
	 */
	public @Nullable Duration delayAfter(int attempts) {
		double grown = this.initialDelay.toMillis() * Math.pow(this.multiplier, attempts - 1);
		return (attempts < this.maxAttempts) ? Duration.ofMillis((long) Math.min(grown, this.maxDelay.toMillis()))
				: null;
	}

}
