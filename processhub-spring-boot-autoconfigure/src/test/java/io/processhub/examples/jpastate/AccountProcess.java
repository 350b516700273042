/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.jpastate;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.util.Assert;

import io.processhub.annotation.ErrorPolicy;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;

@HubProcess(value = "account", onDemand = "account-*", onError = ErrorPolicy.RESTART)
class AccountProcess implements ProcessLifecycle {

	private final JdbcClient jdbc;

	private transient long epoch;

	private transient long balance;

	AccountProcess(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	@Override
	public void started(ProcessContext context) {
		String id = context.id();
		this.epoch = context.epoch();
		this.jdbc.sql("UPDATE account SET epoch = ? WHERE id = ?").params(this.epoch, id).update();
		this.balance = this.jdbc.sql("SELECT balance FROM account WHERE id = ?").param(id).query(Long.class).single();
	}

	@OnMessage
	long deposit(Long amount, ProcessContext context) {
		this.balance += amount;
		int rows = this.jdbc.sql("UPDATE account SET balance = ? WHERE id = ? AND epoch = ?")
			.params(this.balance, context.id(), this.epoch)
			.update();
		Assert.state(rows == 1, "Another instance owns this account");
		return this.balance;
	}

}
