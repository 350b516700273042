/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

import io.processhub.StopReason;
import io.processhub.annotation.HubProcess;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;

/**
 * Keeps a device switched on while an instance is running.
 */
@HubProcess(value = "ventilation", shutdownTimeout = "10s")
class Ventilation implements ProcessLifecycle {

	private final Devices devices;

	private final ProcessContext context;

	Ventilation(Devices devices, ProcessContext context) {
		this.devices = devices;
		this.context = context;
	}

	@Override
	public void started(ProcessContext context) {
		this.devices.powerOn(context.id());
	}

	@Override
	public void stopping(StopReason reason) {
		if (reason == StopReason.STOPPED) {
			this.devices.powerOff(this.context.id());
		}
	}

}
