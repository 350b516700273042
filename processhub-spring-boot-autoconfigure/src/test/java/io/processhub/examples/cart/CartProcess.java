/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.cart;

import java.util.ArrayList;
import java.util.List;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.ProcessState;

@HubProcess(value = "cart", onDemand = "cart-*", durable = Durability.STORE, atomic = true)
class CartProcess implements Cart {

	@ProcessState
	private final List<Item> items = new ArrayList<>();

	private final Warehouse warehouse;

	CartProcess(Warehouse warehouse) {
		this.warehouse = warehouse;
	}

	@Override
	public void add(Item item) throws SoldOutException {
		this.warehouse.take(item);
		this.items.add(item);
	}

	@Override
	public List<Item> items() {
		return List.copyOf(this.items);
	}

}
