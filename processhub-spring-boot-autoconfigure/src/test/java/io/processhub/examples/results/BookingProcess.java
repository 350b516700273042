/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.results;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnFailure;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.OnReply;
import io.processhub.annotation.ProcessState;
import io.processhub.examples.results.BoxOffice.Reserve;
import io.processhub.examples.results.BoxOffice.Ticket;
import io.processhub.process.ProcessContext;
import io.processhub.process.RequestFailure;

/**
 * A workflow whose result an HTTP request waits for.
 */
@HubProcess(value = "booking", onDemand = "booking-*", expireAfter = "30d")
class BookingProcess {

	@ProcessState
	boolean started;

	@OnMessage
	void book(Reserve reserve, ProcessContext context) {
		if (!this.started) {
			this.started = true;
			context.request(reserve);
		}
	}

	@OnReply
	void reserved(Reserve reserve, Ticket ticket, ProcessContext context) {
		context.complete(ticket);
	}

	@OnFailure
	void failed(Reserve reserve, RequestFailure failure, ProcessContext context) {
		context.completeExceptionally(new IllegalStateException(failure.message()));
	}

}
