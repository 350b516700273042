/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.tutorial.complete;

import org.springframework.stereotype.Component;

import io.processhub.annotation.HubTask;
import io.processhub.annotation.Redelivery;
import io.processhub.process.TaskContext;

@Component
class Payments {

	private final PaymentProvider provider;

	Payments(PaymentProvider provider) {
		this.provider = provider;
	}

	@HubTask
	@Redelivery(maxAttempts = 8, initialDelay = "10s", noRetryFor = PaymentProvider.CardDeclinedException.class)
	void charge(Charge charge, TaskContext task) {
		this.provider.charge(charge.card(), charge.cents(), task.idempotencyKey());
	}

	record Charge(String card, long cents) {
	}

}
