/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.durablestock;

import java.time.Duration;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.Redelivery;
import io.processhub.process.ProcessContext;

@HubProcess(value = "shipping", onDemand = "shipping-*")
class ShippingProcess {

	private final Carrier carrier;

	ShippingProcess(Carrier carrier) {
		this.carrier = carrier;
	}

	@OnMessage
	@Redelivery(maxAttempts = 8, initialDelay = "5s", multiplier = 3, maxDelay = "1h",
			noRetryFor = IllegalArgumentException.class)
	void ship(Ship ship, ProcessContext context) {
		String idempotencyKey = context.messageKey().orElseThrow();
		Duration timeout = Duration.ofSeconds(2L * context.attempt());
		this.carrier.bookPickup(ship.orderId(), idempotencyKey, timeout);
	}

	record Ship(long orderId) {
	}

	interface Carrier {

		void bookPickup(long orderId, String idempotencyKey, Duration timeout);

	}

}
