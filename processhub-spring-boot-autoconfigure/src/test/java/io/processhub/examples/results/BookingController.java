/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.results;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessReference;
import io.processhub.examples.results.BoxOffice.Reserve;
import io.processhub.examples.results.BoxOffice.Ticket;

/**
 * Starts a booking once for each idempotency key, and waits for its result.
 */
@RestController
record BookingController(ProcessHubOperations hub) {

	@PostMapping("/bookings")
	CompletableFuture<Ticket> book(@RequestHeader("Idempotency-Key") UUID key, @RequestBody Reserve reserve) {
		ProcessReference booking = this.hub.reference("booking-" + key);
		return booking.withIdempotencyKey(key.toString())
			.call(reserve)
			.thenCompose((started) -> booking.result(Ticket.class, Duration.ofSeconds(20)));
	}

}
