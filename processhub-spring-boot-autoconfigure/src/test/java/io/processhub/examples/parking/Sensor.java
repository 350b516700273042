/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

import java.time.Duration;

import io.processhub.annotation.ErrorPolicy;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;

/**
 * Uses repeating timers, which survive the exceptions of their handlers.
 */
@HubProcess(value = "sensor", onError = ErrorPolicy.CONTINUE)
class Sensor implements ProcessLifecycle {

	private final Devices devices;

	Sensor(Devices devices) {
		this.devices = devices;
	}

	@Override
	public void started(ProcessContext context) {
		context.scheduleAtFixedRate(Duration.ZERO, Duration.ofSeconds(5), new Ping());
		context.scheduleWithFixedDelay(Duration.ZERO, Duration.ofMinutes(1), new Measure());
	}

	@OnMessage
	void ping(Ping tick, ProcessContext context) {
		this.devices.ping(context.id());
	}

	@OnMessage
	void measure(Measure tick, ProcessContext context) {
		this.devices.measure(context.id());
	}

	record Ping() {
	}

	record Measure() {
	}

}
