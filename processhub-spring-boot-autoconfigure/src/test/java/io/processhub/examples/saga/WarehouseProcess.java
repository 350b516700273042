/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.saga;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.annotation.Redelivery;
import io.processhub.examples.saga.Shop.Release;
import io.processhub.examples.saga.Shop.Reservation;
import io.processhub.examples.saga.Shop.Reserve;
import io.processhub.examples.saga.Shop.SoldOut;

import static io.processhub.annotation.Durability.STORE;

@HubProcess(value = "warehouse", onDemand = "warehouse-*", durable = STORE)
class WarehouseProcess {

	@ProcessState
	int stock = 10;

	@OnMessage
	@Redelivery(noRetryFor = SoldOut.class)
	Reservation reserve(Reserve request) {
		if (request.basket().items() > this.stock) {
			throw new SoldOut();
		}
		this.stock -= request.basket().items();
		return new Reservation(request.basket());
	}

	@OnMessage
	void release(Release request) {
		this.stock += request.reservation().basket().items();
	}

}
