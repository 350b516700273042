/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.callguide;

import reactor.core.publisher.Mono;

import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

import io.processhub.ProcessHubOperations;

@RestController
class GiftCardController {

	private final ProcessHubOperations hub;

	GiftCardController(ProcessHubOperations hub) {
		this.hub = hub;
	}

	@PostMapping("/cards/{id}/top-ups")
	Mono<Integer> topUp(@PathVariable String id, @RequestParam int amount, @RequestParam String currency) {
		return this.hub.client(GiftCard.class, "card-" + id).topUp(amount, currency);
	}

}
