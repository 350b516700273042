/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.tutorial.complete;

import org.springframework.stereotype.Component;

@Component
class PaymentProvider {

	void charge(String card, long cents, String idempotencyKey) {
		if (card.equals("declined")) {
			throw new CardDeclinedException();
		}
	}

	static class CardDeclinedException extends RuntimeException {

	}

}
