/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * The settings for serializing, retrying and deduplicating durable messages.
 *
 * @param codec the codec that serializes the messages
 * @param maxAttempts the number of failed attempts after which a message has permanently
 * failed
 * @param initialDelay the backoff after the first failed attempt
 * @param multiplier the factor by which the backoff grows with each further attempt
 * @param maxDelay the maximum backoff
 * @param keepKeys how long the idempotency key of a handled message is retained
 * @since 0.1.0
 */
public record MessagePolicy(StoreCodec codec, int maxAttempts, Duration initialDelay, double multiplier,
		Duration maxDelay, Duration keepKeys) {

	/**
	 * Return the backoff before the next attempt, without jitter.
	 * @param attempts the number of failed attempts so far
	 * @return the backoff, or {@code null} if no attempts are left
	 */
	public @Nullable Duration delayAfter(int attempts) {
		double grown = this.initialDelay.toMillis() * Math.pow(this.multiplier, attempts - 1);
		return (attempts < this.maxAttempts) ? Duration.ofMillis((long) Math.min(grown, this.maxDelay.toMillis()))
				: null;
	}

}
