/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.clusterjob;

import java.time.ZoneId;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;
import io.processhub.process.When;

/**
 * Creates invoices every night.
 */
@HubProcess(value = "invoice-job", id = "invoice-job")
class InvoiceJob implements ProcessLifecycle {

	private final InvoiceService invoices;

	InvoiceJob(InvoiceService invoices) {
		this.invoices = invoices;
	}

	@Override
	public void started(ProcessContext context) {
		context.remind("nightly", When.cron("0 0 2 * * *", ZoneId.of("UTC")), new Run());
	}

	@OnMessage
	void run(Run reminder) {
		this.invoices.createMissingInvoices();
	}

	record Run() {
	}

}
