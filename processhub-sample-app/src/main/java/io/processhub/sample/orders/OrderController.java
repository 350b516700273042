/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample.orders;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.springframework.context.annotation.Profile;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

import io.processhub.ProcessHubOperations;
import io.processhub.sample.orders.OrderProcess.Basket;
import io.processhub.sample.orders.WarehouseProcess.GetStock;

/**
 * Places and lists orders.
 */
@RestController
@RequestMapping("/api/orders")
@Profile("!memory")
class OrderController {

	private final ProcessHubOperations hub;

	private final OrderRows rows;

	OrderController(ProcessHubOperations hub, OrderRows rows) {
		this.hub = hub;
		this.rows = rows;
	}

	@PostMapping
	@ResponseStatus(HttpStatus.ACCEPTED)
	CompletableFuture<Placed> place(@RequestParam(defaultValue = "1") int items,
			@RequestParam(defaultValue = "VALID") Card card) {
		if (items < 1) {
			throw new ResponseStatusException(HttpStatus.BAD_REQUEST, "'items' must be 1 or more");
		}
		String id = "order-" + this.rows.nextNumber();
		return this.hub.call(id, new Basket(items, card)).thenApply((reply) -> new Placed(id));
	}

	@GetMapping
	CompletableFuture<Overview> list() {
		List<OrderRows.Total> totals = this.rows.totals();
		List<OrderRows.Row> latest = this.rows.latest();
		return this.hub.<Integer>call(WarehouseProcess.ID, new GetStock())
			.thenApply((stock) -> new Overview(stock, totals, latest));
	}

	record Placed(String id) {
	}

	record Overview(int stock, List<OrderRows.Total> totals, List<OrderRows.Row> latest) {
	}

}
