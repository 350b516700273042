/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.durablestock;

import org.springframework.stereotype.Component;

import io.processhub.annotation.HubTask;
import io.processhub.process.TaskContext;

@Component
class CustomerEvents {

	private final Broker broker;

	CustomerEvents(Broker broker) {
		this.broker = broker;
	}

	@HubTask
	void publish(CustomerRegistered event, TaskContext task) {
		this.broker.publish(task.idempotencyKey(), event);
	}

	interface Broker {

		void publish(String eventId, CustomerRegistered event);

	}

}
