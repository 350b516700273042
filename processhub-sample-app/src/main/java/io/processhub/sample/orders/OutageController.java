/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample.orders;

import java.util.concurrent.CompletableFuture;

import org.springframework.context.annotation.Profile;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

import io.processhub.ProcessHubOperations;
import io.processhub.sample.orders.OutageProcess.IsDown;
import io.processhub.sample.orders.OutageProcess.SetDown;

/**
 * Begins and ends an outage of the payment provider.
 */
@RestController
@RequestMapping("/api/provider/outage")
@Profile("!memory")
class OutageController {

	private final ProcessHubOperations hub;

	OutageController(ProcessHubOperations hub) {
		this.hub = hub;
	}

	@GetMapping
	CompletableFuture<Outage> get() {
		return call(new IsDown());
	}

	@PostMapping
	CompletableFuture<Outage> begin() {
		return call(new SetDown(true));
	}

	@DeleteMapping
	CompletableFuture<Outage> end() {
		return call(new SetDown(false));
	}

	private CompletableFuture<Outage> call(Object message) {
		return this.hub.<Boolean>call(OutageProcess.ID, message).thenApply(Outage::new);
	}

	record Outage(boolean down) {
	}

}
