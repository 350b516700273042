/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.tutorial.complete;

import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

import io.processhub.ProcessHubOperations;

@RestController
class OrderController {

	private final ProcessHubOperations hub;

	OrderController(ProcessHubOperations hub) {
		this.hub = hub;
	}

	@PostMapping("/carts/{customer}/checkout")
	String checkout(@PathVariable String customer, @RequestParam String card) {
		return this.hub.client(Cart.class, "cart-" + customer).checkout(card);
	}

	@GetMapping("/orders/{id:order-.+}")
	ResponseEntity<Order.Status> status(@PathVariable String id) {
		return ResponseEntity.of(this.hub.clientIfPresent(Order.class, id).map(Order::status));
	}

}
