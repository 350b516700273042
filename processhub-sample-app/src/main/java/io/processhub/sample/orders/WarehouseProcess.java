/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample.orders;

import org.springframework.context.annotation.Profile;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;

/**
 * Keeps the stock. Each request changes the stock exactly once.
 */
@HubProcess(value = "warehouse", onDemand = "warehouse-*")
@Profile("!memory")
class WarehouseProcess {

	static final String ID = "warehouse-1";

	static final int INITIAL_STOCK = 10_000;

	@ProcessState
	private int stock = INITIAL_STOCK;

	@OnMessage
	boolean reserve(Reserve request) {
		if (request.items() > this.stock) {
			return false;
		}
		this.stock -= request.items();
		return true;
	}

	@OnMessage
	void release(Release request) {
		this.stock += request.items();
	}

	@OnMessage(readOnly = true)
	int stock(GetStock query) {
		return this.stock;
	}

	record Reserve(int items) {
	}

	record Release(int items) {
	}

	record GetStock() {
	}

}
