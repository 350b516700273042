/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.tutorial.complete;

interface Order {

	Status status();

	enum Status {

		NEW, RESERVING, CHARGING, PAID, SOLD_OUT, PAYMENT_FAILED

	}

}
