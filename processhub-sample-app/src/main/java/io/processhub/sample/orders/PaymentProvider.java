/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample.orders;

import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

import io.processhub.ProcessHubOperations;
import io.processhub.process.TaskContext;
import io.processhub.sample.orders.OutageProcess.IsDown;

/**
 * Simulates a payment provider that is slow, fails and declines. A real provider would
 * use the idempotency key to charge only once.
 */
@Component
@Profile("!memory")
class PaymentProvider {

	private static final Log logger = LogFactory.getLog(PaymentProvider.class);

	static final Duration HANG = Duration.ofSeconds(90);

	private static final Duration CANCELLATION_CHECK = Duration.ofMillis(50);

	private final ProcessHubOperations hub;

	PaymentProvider(ProcessHubOperations hub) {
		this.hub = hub;
	}

	void charge(String order, Card card, TaskContext task) throws IOException, InterruptedException {
		connect();
		awaitResponse((card == Card.HANGING) ? HANG : latency(), task);
		if (card == Card.DECLINED) {
			throw new CardDeclinedException();
		}
		if (card == Card.FLAKY && task.attempt() < 3) {
			throw new IOException("The payment provider has closed the connection");
		}
		logger.debug("Charged " + order + " with the idempotency key " + task.idempotencyKey());
	}

	/**
	 * Refund whatever has been charged for an order. Repeating a refund has no effect.
	 */
	void refund(String order, TaskContext task) throws IOException, InterruptedException {
		connect();
		awaitResponse(latency(), task);
		logger.debug("Refunded " + order);
	}

	private void connect() throws ConnectException {
		if (this.hub.<Boolean>call(OutageProcess.ID, new IsDown()).join()) {
			throw new ConnectException("The payment provider is down");
		}
	}

	/**
	 * Block like an HTTP client, so that the dashboard has a stack trace to show. The
	 * wait checks for a cancellation, because the hub does not interrupt tasks on an H2
	 * file.
	 */
	void awaitResponse(Duration delay, TaskContext task) throws InterruptedException {
		for (Duration left = delay; left.isPositive(); left = left.minus(CANCELLATION_CHECK)) {
			if (task.isCancelled()) {
				throw new InterruptedException("The request to the payment provider was cancelled");
			}
			Thread.sleep(CANCELLATION_CHECK);
		}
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
