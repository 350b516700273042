/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.ProcessContext;

/**
 * Has a typed argument, a tag and a required label.
 */
@HubProcess(value = "charger", argumentType = Charger.Settings.class, tag = "chargers", labels = "site=north",
		shutdownTimeout = "5s", reconfigurable = false)
class Charger {

	@OnMessage
	int power(GetPower query, ProcessContext context) {
		return context.argument(Settings.class).kilowatts();
	}

	record Settings(int kilowatts) {
	}

	record GetPower() {
	}

}
