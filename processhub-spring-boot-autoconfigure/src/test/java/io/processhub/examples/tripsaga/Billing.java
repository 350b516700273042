/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.tripsaga;

import org.springframework.stereotype.Component;

import io.processhub.annotation.HubTask;
import io.processhub.annotation.Redelivery;

@Component
class Billing {

	private final Provider provider;

	Billing(Provider provider) {
		this.provider = provider;
	}

	@HubTask
	@Redelivery(noRetryFor = CardDeclined.class)
	void charge(Charge charge) {
		this.provider.charge(charge.tripId());
	}

	@HubTask
	void cancel(Cancel cancel) {
		this.provider.cancel(cancel.tripId());
	}

	record Charge(String tripId) {
	}

	record Cancel(String tripId) {
	}

	interface Provider {

		void charge(String reference);

		void cancel(String reference);

	}

	static class CardDeclined extends RuntimeException {

	}

}
