/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

import java.util.concurrent.CompletableFuture;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;

/**
 * Waits for a remote service without holding a thread.
 */
@HubProcess(value = "inspector", onDemand = "inspector-*", maxConcurrency = "8")
class Inspector {

	private final VehicleRegister register;

	Inspector(VehicleRegister register) {
		this.register = register;
	}

	@OnMessage
	CompletableFuture<String> findOwner(FindOwner query) {
		return this.register.findOwner(query.plate());
	}

	record FindOwner(String plate) {
	}

}
