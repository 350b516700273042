/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.callguide;

import java.time.Duration;

import reactor.core.publisher.Mono;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;

@HubProcess(value = "gift-card", onDemand = "card-*")
class GiftCardProcess implements GiftCard {

	@ProcessState
	private int balance;

	private final Exchange exchange;

	GiftCardProcess(Exchange exchange) {
		this.exchange = exchange;
	}

	@Override
	public Mono<Integer> topUp(int amount, String currency) {
		return this.exchange.convert(amount, currency, "EUR").timeout(Duration.ofSeconds(3)).map((euros) -> {
			this.balance += euros;
			return this.balance;
		});
	}

	@Override
	@OnMessage(readOnly = true)
	public Mono<Integer> balanceIn(String currency) {
		return this.exchange.convert(this.balance, "EUR", currency);
	}

}
