/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.callguide;

import java.util.ArrayList;
import java.util.List;

import io.processhub.ProcessHubOperations;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;

@HubProcess(value = "guest", onDemand = "guest-*")
class GuestProcess {

	@ProcessState
	final List<String> snacks = new ArrayList<>();

	private final ProcessHubOperations hub;

	GuestProcess(ProcessHubOperations hub) {
		this.hub = hub;
	}

	@OnMessage
	void order(String snack, ProcessContext context) {
		this.hub.send("kiosk-1", new KioskProcess.Prepare(snack, context.self()));
	}

	@OnMessage
	void collect(KioskProcess.Ready ready) {
		this.snacks.add(ready.snack());
	}

}
