/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.stateversions;

import java.util.ArrayList;
import java.util.List;

import io.processhub.annotation.FormerNames;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;

@FormerNames("basket")
@HubProcess(value = "cart", onDemand = "cart-*")
class CartProcess {

	@ProcessState
	private final List<String> items = new ArrayList<>();

	@OnMessage
	int add(String item) {
		this.items.add(item);
		return this.items.size();
	}

}
