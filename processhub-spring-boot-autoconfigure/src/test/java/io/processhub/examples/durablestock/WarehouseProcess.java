/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.durablestock;

import java.util.HashSet;
import java.util.Set;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;

@HubProcess(value = "warehouse", onDemand = "warehouse-*")
class WarehouseProcess implements Warehouse {

	@ProcessState
	final Set<Long> reserved = new HashSet<>();

	@Override
	public void reserve(long orderId) {
		this.reserved.add(orderId);
	}

	@OnMessage
	void release(Warehouse.Release release) {
		this.reserved.remove(release.orderId());
	}

}
