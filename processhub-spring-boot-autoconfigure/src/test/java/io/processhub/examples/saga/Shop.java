/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.saga;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * The application, with its messages and exceptions.
 */
@SpringBootApplication
class Shop {

	enum Status {

		NEW, RESERVING, CHARGING, PAID, CANCELLED

	}

	record Basket(int items) {
	}

	record Reserve(Basket basket) {
	}

	record Reservation(Basket basket) {
	}

	record Release(Reservation reservation) {
	}

	record Charge(Reservation reservation) {
	}

	record Receipt(String id) {
	}

	interface Provider {

		Receipt charge(Charge charge, String idempotencyKey);

	}

	static class SoldOut extends RuntimeException {

	}

	static class CardDeclined extends RuntimeException {

	}

}
