/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.time.Duration;
import java.util.Optional;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import reactor.core.publisher.Flux;

import org.springframework.context.annotation.Profile;
import org.springframework.http.MediaType;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

import io.processhub.ProcessHubException;
import io.processhub.ProcessHubOperations;
import io.processhub.sample.Exchange.Prices;

/**
 * Streams prices to the page {@code prices.html}, as server-sent events. The id of an
 * event is its round, so a browser that reconnects to any node resumes where it was.
 */
@RestController
@Profile("!memory")
class ExchangeController {

	private static final Log logger = LogFactory.getLog(ExchangeController.class);

	private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(15);

	private static final ServerSentEvent<Prices> HEARTBEAT = ServerSentEvent.<Prices>builder()
		.comment("heartbeat")
		.retry(Duration.ofSeconds(1))
		.build();

	private final ProcessHubOperations hub;

	ExchangeController(ProcessHubOperations hub) {
		this.hub = hub;
	}

	@GetMapping(path = "/api/prices", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
	Flux<ServerSentEvent<Prices>> prices(@RequestHeader("Last-Event-ID") Optional<Long> lastEventId,
			@RequestParam(defaultValue = "0") long after) {
		Flux<ServerSentEvent<Prices>> heartbeats = Flux.just(HEARTBEAT).repeat().delayElements(HEARTBEAT_INTERVAL);
		return this.hub.client(Exchange.class, ExchangeProcess.ID)
			.prices(lastEventId.orElse(after))
			.map((prices) -> ServerSentEvent.builder(prices).id(Long.toString(prices.round())).build())
			.publish((events) -> events.mergeWith(heartbeats.takeUntilOther(events.then())))
			.startWith(Flux.just(HEARTBEAT))
			// HubExceptionHandler cannot write a problem detail into an event stream
			.doOnError(ProcessHubException.class, (ex) -> logger.debug("Ending a stream of prices", ex))
			.onErrorComplete(ProcessHubException.class);
	}

}
