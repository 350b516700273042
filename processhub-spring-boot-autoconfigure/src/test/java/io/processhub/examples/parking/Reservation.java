/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

import java.time.Duration;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;

/**
 * A reservation that expires unless it is confirmed.
 */
@HubProcess(value = "reservation", onDemand = "reservation-*")
class Reservation {

	@ProcessState
	private boolean held;

	@OnMessage
	void hold(Hold message, ProcessContext context) {
		this.held = true;
		context.remind("expiry", Duration.ofMinutes(30), new Expire());
	}

	@OnMessage
	boolean confirm(Confirm message, ProcessContext context) {
		context.cancelReminder("expiry");
		return this.held;
	}

	@OnMessage
	void expire(Expire reminder) {
		this.held = false;
	}

	record Hold() {
	}

	record Confirm() {
	}

	record Expire() {
	}

}
