/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.tutorial.complete;

import java.util.List;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnFailure;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.OnReply;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;

@HubProcess(value = "order", onDemand = "order-*")
class OrderProcess implements Order {

	@ProcessState
	private Status status = Status.NEW;

	@ProcessState
	private List<String> items = List.of();

	@ProcessState
	private String card = "";

	private final ProcessContext context;

	OrderProcess(ProcessContext context) {
		this.context = context;
	}

	@OnMessage
	void place(Place request) {
		this.items = request.items();
		this.card = request.card();
		this.status = Status.RESERVING;
		this.context.request("warehouse", new WarehouseProcess.Reserve(this.items));
	}

	@OnReply
	void reserved(WarehouseProcess.Reserve request) {
		this.status = Status.CHARGING;
		this.context.request(new Payments.Charge(this.card, 50L * this.items.size()));
	}

	@OnFailure
	void soldOut(WarehouseProcess.Reserve request) {
		this.status = Status.SOLD_OUT;
	}

	@OnReply
	void paid(Payments.Charge request) {
		this.status = Status.PAID;
	}

	@OnFailure
	void paymentFailed(Payments.Charge request) {
		this.status = Status.PAYMENT_FAILED;
		this.context.request("warehouse", new WarehouseProcess.Release(this.items));
	}

	@Override
	public Status status() {
		return this.status;
	}

	record Place(List<String> items, String card) {
	}

}
