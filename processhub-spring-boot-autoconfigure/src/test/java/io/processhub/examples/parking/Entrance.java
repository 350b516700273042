/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

import io.processhub.ProcessHubOperations;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;

/**
 * Calls one process and sends a message to another.
 */
@HubProcess(value = "entrance", onDemand = "entrance-*")
class Entrance {

	private final ProcessHubOperations hub;

	Entrance(ProcessHubOperations hub) {
		this.hub = hub;
	}

	@OnMessage
	void arrive(Arrive car) {
		int free = this.hub.client(Garage.class, "garage-north").enter(car.plate());
		this.hub.send("sign-1", new Sign.Show(free + " free"));
	}

	record Arrive(String plate) {
	}

}
