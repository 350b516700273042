/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.results;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import org.springframework.util.Assert;

import io.processhub.annotation.HubTask;
import io.processhub.annotation.Redelivery;

/**
 * The task of a booking.
 */
class BoxOffice {

	final AtomicInteger sold = new AtomicInteger();

	@HubTask
	@Redelivery(noRetryFor = IllegalArgumentException.class)
	Ticket reserve(Reserve reserve) {
		Assert.isTrue(reserve.seats() <= 10, "Sold out");
		return new Ticket(this.sold.incrementAndGet(), 20 * reserve.seats());
	}

	record Reserve(int seats) {
	}

	record Ticket(int number, int price) {
	}

	record Tour(List<Reserve> shows) {

	}

}
