/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.tripsaga;

import java.time.Duration;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnFailure;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.OnReply;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;
import io.processhub.process.RequestFailure;

@HubProcess(value = "trip", onDemand = "trip-*", expireAfter = "90d")
class Trip {

	@ProcessState
	Status status = Status.NEW;

	@ProcessState
	String flightId = "";

	@ProcessState
	int seats;

	@OnMessage
	void book(Book book, ProcessContext context) {
		if (this.status == Status.NEW) {
			this.status = Status.RESERVING;
			this.flightId = book.flightId();
			this.seats = book.seats();
			context.request(this.flightId, new Flight.Reserve(this.seats), Duration.ofMinutes(1));
		}
	}

	@OnReply
	void reserved(Flight.Reserve request, ProcessContext context) {
		if (this.status == Status.CANCELLED) {
			// The reply has arrived after the timeout
			context.request(this.flightId, new Flight.Release(this.seats));
			return;
		}
		this.status = Status.CHARGING;
		context.request(new Billing.Charge(context.id()), Duration.ofMinutes(10));
	}

	@OnFailure
	void notReserved(Flight.Reserve request) {
		this.status = Status.CANCELLED;
	}

	@OnReply
	void charged(Billing.Charge request) {
		if (this.status == Status.CHARGING) {
			this.status = Status.CONFIRMED;
		}
	}

	@OnFailure
	void notCharged(Billing.Charge request, RequestFailure failure, ProcessContext context) {
		this.status = Status.CANCELLED;
		context.request(this.flightId, new Flight.Release(this.seats));
		if (!failure.isCausedBy(Billing.CardDeclined.class)) {
			// The card may have been charged
			context.request(new Billing.Cancel(context.id()));
		}
	}

	record Book(String flightId, int seats) {
	}

	enum Status {

		NEW, RESERVING, CHARGING, CONFIRMED, CANCELLED

	}

}
