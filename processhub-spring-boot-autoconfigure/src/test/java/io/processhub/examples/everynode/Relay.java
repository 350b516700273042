/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.everynode;

import org.springframework.context.ApplicationEventPublisher;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;

/**
 * Publishes the messages that it receives as events on its node.
 */
@HubProcess(id = "relay", hub = "everywhere")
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
