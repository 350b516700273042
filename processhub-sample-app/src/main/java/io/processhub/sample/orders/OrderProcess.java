/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample.orders;

import java.time.Duration;

import org.springframework.context.annotation.Profile;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnFailure;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.OnReply;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;
import io.processhub.process.RequestFailure;
import io.processhub.sample.orders.PaymentProvider.CardDeclinedException;
import io.processhub.sample.orders.Payments.Charge;
import io.processhub.sample.orders.Payments.Refund;
import io.processhub.sample.orders.WarehouseProcess.Release;
import io.processhub.sample.orders.WarehouseProcess.Reserve;

/**
 * A saga that reserves stock and charges a card, and compensates if the charge fails. The
 * idle time is unusually short, so that you can watch a waiting order being passivated.
 */
@HubProcess(value = "order", onDemand = "order-*", idle = "5s", expireAfter = "1d", journal = "1d",
		journalContents = true)
@Profile("!memory")
class OrderProcess {

	private static final Duration CHARGE_TIMEOUT = Duration.ofMinutes(10);

	/**
	 * The hanging card demonstrates the timeout, which should not take ten minutes.
	 */
	private static final Duration HANGING_CHARGE_TIMEOUT = Duration.ofSeconds(30);

	@ProcessState
	private Status status = Status.NEW;

	@ProcessState
	private Basket basket = new Basket(0, Card.VALID);

	@OnMessage
	void place(Basket basket, ProcessContext context) {
		if (this.status == Status.NEW) {
			this.status = Status.RESERVING;
			this.basket = basket;
			context.request(WarehouseProcess.ID, new Reserve(basket.items()));
		}
	}

	@OnReply
	void reserved(Reserve request, boolean inStock, ProcessContext context) {
		if (!inStock) {
			finish(Status.SOLD_OUT, context);
			return;
		}
		this.status = Status.CHARGING;
		Card card = this.basket.card();
		context.request(new Charge(context.id(), card),
				(card == Card.HANGING) ? HANGING_CHARGE_TIMEOUT : CHARGE_TIMEOUT);
	}

	@OnReply
	void charged(Charge request, ProcessContext context) {
		if (this.status == Status.CHARGING) {
			finish(Status.PAID, context);
		}
		else {
			// The charge has succeeded after its timeout cancelled the order
			context.request(new Refund(request.order()));
		}
	}

	@OnFailure
	void chargeFailed(Charge request, RequestFailure failure, ProcessContext context) {
		finish(failure.isCausedBy(CardDeclinedException.class) ? Status.DECLINED : Status.CANCELLED, context);
		context.request(WarehouseProcess.ID, new Release(this.basket.items()));
		if (this.status == Status.CANCELLED) {
			// Only a refusal proves that the card has not been charged
			context.request(new Refund(request.order()));
		}
	}

	private void finish(Status outcome, ProcessContext context) {
		this.status = outcome;
		context.complete(outcome);
	}

	Status status() {
		return this.status;
	}

	Basket basket() {
		return this.basket;
	}

	record Basket(int items, Card card) {
	}

	enum Status {

		NEW, RESERVING, CHARGING, PAID, SOLD_OUT, DECLINED, CANCELLED

	}

}
