/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

import io.processhub.ProcessHubOperations;
import io.processhub.annotation.HubProcess;
import io.processhub.process.HubRunnable;
import io.processhub.process.ProcessContext;

/**
 * A background process that reads number plates.
 */
@HubProcess("camera")
class Camera implements HubRunnable {

	private final Devices devices;

	private final ProcessHubOperations hub;

	Camera(Devices devices, ProcessHubOperations hub) {
		this.devices = devices;
		this.hub = hub;
	}

	@Override
	public void run(ProcessContext context) throws InterruptedException {
		while (!Thread.currentThread().isInterrupted()) {
			String plate = this.devices.awaitPlate(context.id());
			this.hub.send("sign-1", new Sign.Show("Welcome, " + plate));
		}
	}

}
