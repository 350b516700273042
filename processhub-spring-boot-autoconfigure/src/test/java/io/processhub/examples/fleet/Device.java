/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.fleet;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;

/**
 * A device that crashes when it is told to.
 */
@HubProcess(value = "device", durable = Durability.NONE)
class Device {

	@OnMessage
	void crash(String why) {
		throw new IllegalStateException(why);
	}

}
