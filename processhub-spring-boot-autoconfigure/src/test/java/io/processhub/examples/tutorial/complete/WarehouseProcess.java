/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.tutorial.complete;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.annotation.Redelivery;

@HubProcess(value = "warehouse", id = "warehouse")
class WarehouseProcess {

	@ProcessState
	private final Map<String, Integer> stock = new HashMap<>(Map.of("apple", 10, "pear", 10));

	@OnMessage
	@Redelivery(noRetryFor = SoldOutException.class)
	void reserve(Reserve request) {
		for (String product : request.items()) {
			if (available(product) < Collections.frequency(request.items(), product)) {
				throw new SoldOutException();
			}
		}
		request.items().forEach((product) -> this.stock.merge(product, -1, Integer::sum));
	}

	@OnMessage
	void release(Release request) {
		request.items().forEach((product) -> this.stock.merge(product, 1, Integer::sum));
	}

	int available(String product) {
		return this.stock.getOrDefault(product, 0);
	}

	record Reserve(List<String> items) {
	}

	record Release(List<String> items) {
	}

	static class SoldOutException extends RuntimeException {

	}

}
