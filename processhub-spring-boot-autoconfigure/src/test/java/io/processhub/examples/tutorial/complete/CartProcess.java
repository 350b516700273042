/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.tutorial.complete;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;

@HubProcess(value = "cart", onDemand = "cart-*")
class CartProcess implements Cart {

	@ProcessState
	private final List<String> items = new ArrayList<>();

	private final ProcessContext context;

	CartProcess(ProcessContext context) {
		this.context = context;
	}

	@Override
	public List<String> add(String product) {
		this.items.add(product);
		this.context.remind("abandoned", Duration.ofDays(7), new Abandoned());
		return items();
	}

	@Override
	public List<String> items() {
		return List.copyOf(this.items);
	}

	@Override
	public String checkout(String card) {
		if (this.items.isEmpty()) {
			throw new ResponseStatusException(HttpStatus.CONFLICT, "The cart is empty");
		}
		String orderId = "order-" + UUID.randomUUID();
		this.context.request(orderId, new OrderProcess.Place(items(), card));
		this.context.cancelReminder("abandoned");
		this.items.clear();
		return orderId;
	}

	@OnMessage
	void abandoned(Abandoned reminder) {
		this.items.clear();
	}

	record Abandoned() {
	}

}
