/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.live;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;

@HubProcess("auction")
class Auction {

	@ProcessState
	private int price;

	@OnMessage
	void bid(Bid bid) {
		if (bid.amount() <= this.price) {
			throw new TooLowException();
		}
		this.price = bid.amount();
	}

	record Bid(int amount) {

	}

}
