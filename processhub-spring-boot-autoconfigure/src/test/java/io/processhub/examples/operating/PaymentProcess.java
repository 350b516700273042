/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.operating;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;

@HubProcess(value = "payment", onDemand = "payment-*", maxConcurrency = "8")
class PaymentProcess {

	private final PaymentGateway gateway;

	PaymentProcess(PaymentGateway gateway) {
		this.gateway = gateway;
	}

	@OnMessage
	String charge(Long cents) {
		return this.gateway.charge(cents);
	}

}
