/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.testguide;

import java.time.Duration;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;

@HubProcess(value = "reservation", onDemand = "reservation-*")
class ReservationProcess implements Reservation {

	@ProcessState
	private int seats;

	private final ProcessContext context;

	private final Mailer mailer;

	ReservationProcess(ProcessContext context, Mailer mailer) {
		this.context = context;
		this.mailer = mailer;
	}

	@Override
	public void add(int seats) {
		this.seats += seats;
		this.context.remind("expire", Duration.ofHours(2), new Expire());
		this.mailer.confirm(this.context.id());
	}

	@Override
	public int seats() {
		return this.seats;
	}

	@OnMessage
	void expire(Expire reminder) {
		this.seats = 0;
	}

	record Expire() {
	}

}
