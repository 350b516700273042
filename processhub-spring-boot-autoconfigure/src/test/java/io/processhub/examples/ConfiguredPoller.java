/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples;

import java.time.Duration;

import org.springframework.boot.context.properties.bind.DefaultValue;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;

/**
 * A process whose argument is bound from the configuration.
 */
@HubProcess(value = "poller", argumentType = ConfiguredPoller.PollerSettings.class)
class ConfiguredPoller implements ProcessLifecycle {

	private transient PollerSettings settings;

	@Override
	public void started(ProcessContext context) {
		this.settings = context.argument(PollerSettings.class);
	}

	@OnMessage
	PollerSettings settings(String question) {
		return this.settings;
	}

	record PollerSettings(String feed, @DefaultValue("1s") Duration maxWait, @DefaultValue Retry retry) {
	}

	record Retry(@DefaultValue("3") int times) {
	}

}
