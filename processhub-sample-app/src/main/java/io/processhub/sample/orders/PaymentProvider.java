/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample.orders;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/**
 * Simulates a payment provider that is slow, fails and declines. A real provider would
 * use the idempotency key to charge only once.
 */
@Component
@Profile("orders")
class PaymentProvider {

	private static final Log logger = LogFactory.getLog(PaymentProvider.class);

	static final Duration HANG = Duration.ofSeconds(90);

	CompletableFuture<Void> charge(String order, Card card, String idempotencyKey, int attempt) {
		return after((card == Card.HANGING) ? HANG : latency()).thenRun(() -> {
			if (card == Card.DECLINED) {
				throw new CardDeclinedException();
			}
			if (card == Card.FLAKY && attempt < 3) {
				throw new IllegalStateException("The payment provider is unavailable");
			}
			logger.debug("Charged " + order + " with the idempotency key " + idempotencyKey);
		});
	}

	/**
	 * Refund whatever has been charged for an order. Repeating a refund has no effect.
	 */
	CompletableFuture<Void> refund(String order) {
		return after(latency()).thenRun(() -> logger.debug("Refunded " + order));
	}

	CompletableFuture<Void> after(Duration delay) {
		return new CompletableFuture<Void>().completeOnTimeout(null, delay.toMillis(), TimeUnit.MILLISECONDS);
	}

	private static Duration latency() {
		return Duration.ofMillis(ThreadLocalRandom.current().nextLong(300, 1200));
	}

	static class CardDeclinedException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		CardDeclinedException() {
			super("The card was declined");
		}

	}

}
