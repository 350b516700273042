/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.tutorial.complete;

import java.util.List;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

import io.processhub.ProcessHubOperations;

@RestController
class CartController {

	private final ProcessHubOperations hub;

	CartController(ProcessHubOperations hub) {
		this.hub = hub;
	}

	@PostMapping("/carts/{customer}")
	List<String> add(@PathVariable String customer, @RequestParam String product) {
		return this.hub.client(Cart.class, "cart-" + customer).add(product);
	}

	@GetMapping("/carts/{customer}")
	List<String> items(@PathVariable String customer) {
		return this.hub.client(Cart.class, "cart-" + customer).items();
	}

}
