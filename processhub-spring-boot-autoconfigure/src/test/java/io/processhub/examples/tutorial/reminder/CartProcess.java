/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.tutorial.reminder;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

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

	@OnMessage
	void abandoned(Abandoned reminder) {
		this.items.clear();
	}

	record Abandoned() {
	}

}
