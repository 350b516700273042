/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.market;

import io.processhub.annotation.ErrorPolicy;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;

/**
 * An account whose balance is in a database.
 */
@HubProcess(value = "account", onError = ErrorPolicy.RESTART)
class Account implements ProcessLifecycle {

	private final Accounts accounts;

	private transient String id = "";

	private transient long epoch;

	private transient long balance;

	Account(Accounts accounts) {
		this.accounts = accounts;
	}

	@Override
	public void started(ProcessContext context) {
		this.id = context.id();
		this.epoch = context.epoch();
		this.balance = this.accounts.load(this.id, this.epoch);
	}

	@OnMessage
	long deposit(Deposit deposit) {
		long balance = this.balance + deposit.amount();
		this.accounts.save(this.id, this.epoch, balance);
		this.balance = balance;
		return balance;
	}

	record Deposit(long amount) {

	}

}
