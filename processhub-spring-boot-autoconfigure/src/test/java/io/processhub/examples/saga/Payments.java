/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.saga;

import org.springframework.stereotype.Component;

import io.processhub.annotation.HubTask;
import io.processhub.annotation.Redelivery;
import io.processhub.examples.saga.Shop.CardDeclined;
import io.processhub.examples.saga.Shop.Charge;
import io.processhub.examples.saga.Shop.Provider;
import io.processhub.examples.saga.Shop.Receipt;
import io.processhub.process.TaskContext;

@Component
class Payments {

	private final Provider provider;

	Payments(Provider provider) {
		this.provider = provider;
	}

	@HubTask(concurrency = "8", rate = "100/s")
	@Redelivery(maxAttempts = 8, noRetryFor = CardDeclined.class)
	Receipt charge(Charge charge, TaskContext task) {
		return this.provider.charge(charge, task.idempotencyKey());
	}

}
