/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.callguide;

import io.processhub.ProcessReference;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;

@HubProcess(value = "kiosk", onDemand = "kiosk-*")
class KioskProcess {

	@OnMessage
	void prepare(Prepare order) {
		order.replyTo().send(new Ready(order.snack()));
	}

	record Prepare(String snack, ProcessReference replyTo) {
	}

	record Ready(String snack) {
	}

}
