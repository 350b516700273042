/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;

/**
 * A counter whose handler may run on the thread of its caller.
 */
@HubProcess(value = "turnstile", onDemand = "turnstile-*", durable = Durability.PERIODIC, callerRuns = true)
class Turnstile {

	@ProcessState
	private long visitors;

	@OnMessage
	long pass(Pass message) {
		return ++this.visitors;
	}

	record Pass() {
	}

}
