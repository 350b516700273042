/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample.orders;

import org.springframework.context.annotation.Profile;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;

/**
 * The switch that takes the {@link PaymentProvider} down. The switch is a process, so
 * that all nodes see the same setting, including nodes that join later.
 */
@HubProcess(value = "outage", onDemand = OutageProcess.ID)
@Profile("!memory")
class OutageProcess {

	static final String ID = "provider-outage";

	@ProcessState
	private boolean down;

	@OnMessage
	boolean setDown(SetDown command) {
		this.down = command.down();
		return this.down;
	}

	@OnMessage(readOnly = true)
	boolean isDown(IsDown query) {
		return this.down;
	}

	record SetDown(boolean down) {
	}

	record IsDown() {
	}

}
