/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

import java.util.List;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;

/**
 * Returns to its last saved state after an exception.
 */
@HubProcess(value = "till", onDemand = "till-*")
class Till {

	@ProcessState
	private int cents;

	@OnMessage
	int insert(Insert message) {
		for (int coin : message.coins()) {
			if (coin <= 0) {
				throw new IllegalArgumentException("Invalid coin: " + coin);
			}
			this.cents += coin;
		}
		return this.cents;
	}

	record Insert(List<Integer> coins) {
	}

}
