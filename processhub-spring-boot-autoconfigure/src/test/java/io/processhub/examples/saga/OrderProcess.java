/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.saga;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnFailure;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.OnReply;
import io.processhub.annotation.ProcessState;
import io.processhub.examples.saga.Shop.Basket;
import io.processhub.examples.saga.Shop.Charge;
import io.processhub.examples.saga.Shop.Receipt;
import io.processhub.examples.saga.Shop.Release;
import io.processhub.examples.saga.Shop.Reservation;
import io.processhub.examples.saga.Shop.Reserve;
import io.processhub.examples.saga.Shop.Status;
import io.processhub.process.ProcessContext;
import io.processhub.process.RequestFailure;

import static io.processhub.annotation.Durability.STORE;

@HubProcess(value = "order", onDemand = "order-*", durable = STORE, idle = "5m", expireAfter = "90d")
class OrderProcess {

	@ProcessState
	Status status = Status.NEW;

	@OnMessage
	void place(Basket basket, ProcessContext context) {
		if (this.status == Status.NEW) {
			this.status = Status.RESERVING;
			context.request("warehouse-1", new Reserve(basket));
		}
	}

	@OnReply
	void reserved(Reserve request, Reservation reservation, ProcessContext context) {
		this.status = Status.CHARGING;
		context.request(new Charge(reservation));
	}

	@OnReply
	void paid(Charge request, Receipt receipt) {
		this.status = Status.PAID;
	}

	@OnFailure
	void soldOut(Reserve request) {
		this.status = Status.CANCELLED;
	}

	@OnFailure
	void declined(Charge request, RequestFailure failure, ProcessContext context) {
		this.status = Status.CANCELLED;
		context.request("warehouse-1", new Release(request.reservation()));
	}

}
