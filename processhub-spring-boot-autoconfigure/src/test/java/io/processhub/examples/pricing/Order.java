/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.pricing;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;

/**
 * An order, of which there must never be two.
 */
@HubProcess("order")
class Order {

	@ProcessState
	private int sum;

	@OnMessage
	int add(Integer price) {
		this.sum += price;
		return this.sum;
	}

}
