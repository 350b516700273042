/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.live;

import java.time.Duration;
import java.util.Optional;

import reactor.core.publisher.Flux;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.MediaType;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

import io.processhub.ProcessHubOperations;
import io.processhub.examples.live.Match.Goal;

@RestController
class LivePageController {

	private final ProcessHubOperations hub;

	private final Duration heartbeatInterval;

	LivePageController(ProcessHubOperations hub, @Value("${heartbeat-interval:15s}") Duration heartbeatInterval) {
		this.hub = hub;
		this.heartbeatInterval = heartbeatInterval;
	}

	@GetMapping(path = "/matches/{id}/goals", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
	Flux<ServerSentEvent<Goal>> goals(@PathVariable String id,
			@RequestHeader("Last-Event-ID") Optional<Long> lastEventId, @RequestParam(defaultValue = "0") long after) {
		long seen = lastEventId.orElse(after);
		return withHeartbeat(this.hub.client(Match.class, "match-" + id)
			.goals()
			.filter((goal) -> goal.number() > seen)
			.map((goal) -> ServerSentEvent.builder(goal).id(String.valueOf(goal.number())).build()));
	}

	private <T> Flux<ServerSentEvent<T>> withHeartbeat(Flux<ServerSentEvent<T>> events) {
		Flux<ServerSentEvent<T>> heartbeat = Flux.just(ServerSentEvent.<T>builder().comment("heartbeat").build());
		Flux<ServerSentEvent<T>> heartbeats = heartbeat.repeat().delayElements(this.heartbeatInterval);
		return events.publish((shared) -> shared.mergeWith(heartbeats.takeUntilOther(shared.then())))
			.startWith(heartbeat);
	}

}
