/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.pricing;

import org.springframework.context.ApplicationEventPublisher;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;

/**
 * Runs on every node, and tells the beans there what it is sent.
 */
@HubProcess(id = "relay", hub = "caches")
class Relay {

	private final ApplicationEventPublisher events;

	Relay(ApplicationEventPublisher events) {
		this.events = events;
	}

	@OnMessage
	void publish(PriceChanged change) {
		this.events.publishEvent(change);
	}

	record PriceChanged(String article) {
	}

}
