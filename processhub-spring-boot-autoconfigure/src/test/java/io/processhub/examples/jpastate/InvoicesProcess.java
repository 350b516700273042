/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.jpastate;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;

@HubProcess(value = "invoices", onDemand = "invoices-*")
class InvoicesProcess {

	private final TransactionTemplate transactions;

	private final JdbcTemplate jdbc;

	@ProcessState
	private long lastNumber;

	InvoicesProcess(TransactionTemplate transactions, JdbcTemplate jdbc) {
		this.transactions = transactions;
		this.jdbc = jdbc;
	}

	@OnMessage
	long issue(String orderId, ProcessContext context) {
		this.transactions.executeWithoutResult((status) -> {
			this.lastNumber++;
			context.checkpoint();
			this.jdbc.update("INSERT INTO invoice (order_id, number) VALUES (?, ?)", orderId, this.lastNumber);
		});
		return this.lastNumber;
	}

}
