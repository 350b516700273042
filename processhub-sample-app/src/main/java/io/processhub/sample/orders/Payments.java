/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample.orders;

import java.io.IOException;

import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

import io.processhub.annotation.HubTask;
import io.processhub.annotation.Redelivery;
import io.processhub.process.TaskContext;
import io.processhub.sample.orders.PaymentProvider.CardDeclinedException;

/**
 * The tasks that call the payment provider. Their limits apply to the whole cluster.
 */
@Component
@Profile("!memory")
class Payments {

	private final PaymentProvider provider;

	Payments(PaymentProvider provider) {
		this.provider = provider;
	}

	@HubTask(name = "charge", concurrency = "8")
	@Redelivery(maxAttempts = 60, initialDelay = "1s", maxDelay = "15s", noRetryFor = CardDeclinedException.class)
	void charge(Charge charge, TaskContext task) throws IOException, InterruptedException {
		this.provider.charge(charge.order(), charge.card(), task);
	}

	@HubTask(name = "refund", rate = "5/s")
	@Redelivery(maxAttempts = 5, initialDelay = "1s")
	void refund(Refund refund, TaskContext task) throws IOException, InterruptedException {
		this.provider.refund(refund.order(), task);
	}

	record Charge(String order, Card card) {
	}

	record Refund(String order) {
	}

}
