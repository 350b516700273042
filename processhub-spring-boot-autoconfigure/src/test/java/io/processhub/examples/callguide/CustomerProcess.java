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

@HubProcess(value = "customer", onDemand = "customer-*")
class CustomerProcess {

	@ProcessState
	private final List<Ticket> tickets = new ArrayList<>();

	private final ProcessHubOperations hub;

	CustomerProcess(ProcessHubOperations hub) {
		this.hub = hub;
	}

	@OnMessage
	Ticket buy(Buy buy) {
		Ticket ticket = this.hub.client(Show.class, buy.showId()).book(buy.seat());
		this.tickets.add(ticket);
		return ticket;
	}

	record Buy(String showId, int seat) {
	}

}
