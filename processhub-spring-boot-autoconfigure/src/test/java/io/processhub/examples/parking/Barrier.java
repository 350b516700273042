/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessTimer;

/**
 * A barrier that closes ten seconds after it was last opened.
 */
@HubProcess(value = "barrier", onDemand = "barrier-*")
class Barrier {

	private @Nullable ProcessTimer closing;

	private final Devices devices;

	Barrier(Devices devices) {
		this.devices = devices;
	}

	@OnMessage
	void open(Open message, ProcessContext context) {
		this.devices.open(context.id());
		if (this.closing != null) {
			this.closing.cancel();
		}
		this.closing = context.scheduleOnce(Duration.ofSeconds(10), new Close());
	}

	@OnMessage
	void close(Close tick, ProcessContext context) {
		this.devices.close(context.id());
	}

	record Open() {
	}

	record Close() {
	}

}
