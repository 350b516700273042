/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.kill;

import java.util.concurrent.ThreadLocalRandom;

import org.springframework.transaction.annotation.Transactional;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;

/**
 * Books the leg of a transfer and sends the next. At times it throws an exception after
 * that. It does nothing to recognize a message that comes twice.
 */
abstract class BankAccount {

	@ProcessState
	private Balance balance = Balance.EMPTY;

	private final Teller teller;

	BankAccount(Teller teller) {
		this.teller = teller;
	}

	@OnMessage
	void book(Leg leg) {
		this.balance = this.balance.with(leg);
		if (!leg.endsTransfer()) {
			this.teller.send(leg.next());
		}
		if (ThreadLocalRandom.current().nextInt(40) == 0) {
			throw new Ledger.PlannedException();
		}
	}

	@OnMessage
	@Transactional
	void bookWithRow(Leg.WithRow message, ProcessContext context) {
		this.teller.writeRow(message.leg());
		book(message.leg());
		if (message.leg().endsTransfer()) {
			// No message takes the state into the transaction
			context.checkpoint();
		}
	}

	@OnMessage(readOnly = true)
	String read(Ledger.Read query) {
		return this.balance.format();
	}

	@HubProcess(value = "awake", durable = Durability.STORE, onDemand = "awake-*")
	static class Awake extends BankAccount {

		Awake(Teller teller) {
			super(teller);
		}

	}

	@HubProcess(value = "sleepy", durable = Durability.STORE, onDemand = "sleepy-*", idle = "1s")
	static class Sleepy extends BankAccount {

		Sleepy(Teller teller) {
			super(teller);
		}

	}

}
