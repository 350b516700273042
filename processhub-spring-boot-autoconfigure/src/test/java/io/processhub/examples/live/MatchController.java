/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.live;

import reactor.core.publisher.Flux;

import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

import io.processhub.ProcessHubOperations;

@RestController
class MatchController {

	private final ProcessHubOperations hub;

	MatchController(ProcessHubOperations hub) {
		this.hub = hub;
	}

	@GetMapping(path = "/matches/{id}/goals", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
	Flux<Match.Goal> goals(@PathVariable String id) {
		return this.hub.client(Match.class, "match-" + id).goals();
	}

}
