/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.results;

import java.time.Instant;
import java.util.UUID;

import org.springframework.util.Assert;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnFailure;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.OnReply;
import io.processhub.annotation.ProcessState;
import io.processhub.examples.results.BoxOffice.Reserve;
import io.processhub.examples.results.BoxOffice.Ticket;
import io.processhub.examples.results.BoxOffice.Tour;
import io.processhub.process.ProcessContext;
import io.processhub.process.RequestFailure;
import io.processhub.process.RequestOptions;

/**
 * A fan-out to child workflows.
 */
@SuppressWarnings("NullAway.Init")
@HubProcess(value = "tour", onDemand = "tour-*", expireAfter = "30d")
class TourProcess {

	@ProcessState
	Integer price;

	@OnMessage
	void book(Tour tour, ProcessContext context) {
		Assert.state(this.price == null, "The tour has already been booked");
		this.price = 0;
		if (tour.shows().isEmpty()) {
			context.complete(0);
		}
		RequestOptions child = RequestOptions.named("show").untilComplete();
		tour.shows().forEach((reserve) -> context.request("booking-" + UUID.randomUUID(), reserve, child));
	}

	@OnReply
	void booked(Reserve reserve, Ticket ticket, ProcessContext context) {
		this.price += ticket.price();
		if (context.openRequests("show") == 0) {
			context.complete(this.price);
		}
	}

	@OnFailure
	void failed(Reserve reserve, RequestFailure failure, ProcessContext context) {
		String booking = context.currentRequest().orElseThrow().recipient();
		context.completeExceptionally(new IllegalStateException(booking + ": " + failure.message()));
	}

	@OnMessage(readOnly = true)
	Progress progress(GetProgress query, ProcessContext context) {
		return new Progress(context.openRequests(), context.now());
	}

	record GetProgress() {
	}

	record Progress(int openBookings, Instant asOf) {
	}

}
