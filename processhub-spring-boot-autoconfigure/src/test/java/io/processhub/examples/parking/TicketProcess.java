/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

import io.processhub.RestartPolicy;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;

/**
 * A ticket that starts on demand, is passivated, and deletes itself.
 */
@HubProcess(value = "ticket", onDemand = "ticket-*", restart = RestartPolicy.TRANSIENT)
class TicketProcess implements Ticket {

	@ProcessState
	private int paid;

	private final ProcessContext context;

	TicketProcess(ProcessContext context) {
		this.context = context;
	}

	@Override
	public int pay(int cents) {
		this.paid += cents;
		return this.paid;
	}

	@Override
	public void discard() {
		this.context.stop();
	}

}
