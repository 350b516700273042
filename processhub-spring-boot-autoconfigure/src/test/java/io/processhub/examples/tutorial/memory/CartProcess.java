/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.tutorial.memory;

import java.util.ArrayList;
import java.util.List;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.ProcessState;

@HubProcess(value = "cart", onDemand = "cart-*")
class CartProcess implements Cart {

	@ProcessState
	private final List<String> items = new ArrayList<>();

	@Override
	public List<String> add(String product) {
		this.items.add(product);
		return items();
	}

	@Override
	public List<String> items() {
		return List.copyOf(this.items);
	}

}
