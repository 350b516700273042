/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;

/**
 * Schedules reminders and durable transfers, and records the number of each both when it
 * is scheduled and when it is delivered.
 */
abstract class DeliveryProcess {

	@ProcessState
	private final List<Long> scheduled = new ArrayList<>();

	@ProcessState
	private final List<Long> delivered = new ArrayList<>();

	@OnMessage
	long remind(Remind remind, ProcessContext context) {
		this.scheduled.add(remind.number());
		context.remind("reminder-" + remind.number(), Duration.ofSeconds(remind.seconds()),
				new Delivery(remind.number()));
		return remind.number();
	}

	@OnMessage
	void deliver(Delivery delivery) {
		this.delivered.add(delivery.number());
	}

	/**
	 * Return the state in the form in which it is stored.
	 */
	@OnMessage
	String state(GetState request) {
		return "{\"scheduled\":%s,\"delivered\":%s}".formatted(this.scheduled, this.delivered);
	}

	void recordScheduled(long number) {
		this.scheduled.add(number);
	}

	record Remind(long number, int seconds) {

	}

	record Transfer(long number, String recipient) {

	}

	record Delivery(long number) {

	}

	record GetState() {

	}

	@HubProcess(value = "cluster-timer", onDemand = "cluster-timer-*", durable = Durability.CLUSTER)
	static class ClusterTimer extends DeliveryProcess {

	}

	@HubProcess(value = "store-timer", onDemand = "store-timer-*", durable = Durability.STORE)
	static class StoreTimer extends DeliveryProcess {

	}

	@HubProcess(value = "idle-timer", onDemand = "idle-timer-*", durable = Durability.STORE, idle = "1s")
	static class PassivatingTimer extends DeliveryProcess {

	}

	@HubProcess(value = "account", onDemand = "account-*", durable = Durability.STORE, idle = "2s")
	static class Account extends DeliveryProcess {

		private final ProcessHubOperations hub;

		Account(ProcessHubOperations hub) {
			this.hub = hub;
		}

		@OnMessage
		long transfer(Transfer transfer) {
			recordScheduled(transfer.number());
			this.hub.send(transfer.recipient(), new Delivery(transfer.number()), SendOptions.durable());
			return transfer.number();
		}

	}

}
