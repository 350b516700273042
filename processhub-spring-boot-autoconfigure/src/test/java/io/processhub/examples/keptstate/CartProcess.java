/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.keptstate;

import java.util.ArrayList;
import java.util.List;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;

@HubProcess(value = "cart", onDemand = "cart-*")
class CartProcess implements Cart {

	@ProcessState
	private final List<String> items = new ArrayList<>();

	@Override
	public void add(String item) {
		this.items.add(item);
	}

	@Override
	@OnMessage(readOnly = true)
	public List<String> items() {
		return List.copyOf(this.items);
	}

}
