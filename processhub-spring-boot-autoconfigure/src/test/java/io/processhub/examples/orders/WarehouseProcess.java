/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.orders;

import java.util.ArrayList;
import java.util.List;

import org.springframework.util.Assert;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;

/**
 * A warehouse in the database.
 */
@HubProcess(value = "warehouse", onDemand = "warehouse-*", durable = Durability.STORE)
class WarehouseProcess implements Warehouse {

	@ProcessState
	private final List<Long> orders = new ArrayList<>();

	@Override
	public void reserve(Warehouse.Order order) {
		Assert.state(this.orders.isEmpty(), "Sold out");
		this.orders.add(order.id());
	}

	@OnMessage
	void release(Warehouse.Release release) {
		this.orders.remove(release.order());
	}

	@Override
	public List<Long> reserved() {
		return List.copyOf(this.orders);
	}

}
