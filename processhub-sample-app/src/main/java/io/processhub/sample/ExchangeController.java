/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import reactor.core.publisher.Flux;

import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

import io.processhub.HubNotRunningException;
import io.processhub.ProcessHubOperations;

/**
 * Streams prices to the page {@code prices.html}, as server-sent events.
 */
@RestController
class ExchangeController {

	private final ProcessHubOperations hub;

	ExchangeController(ProcessHubOperations hub) {
		this.hub = hub;
	}

	@GetMapping(path = "/api/prices", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
	Flux<Exchange.Prices> prices() {
		return this.hub.client(Exchange.class, ExchangeProcess.ID)
			.prices()
			// The browser connects again
			.onErrorComplete(HubNotRunningException.class);
	}

}
