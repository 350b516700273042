/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.durablestock;

import org.springframework.stereotype.Component;

import io.processhub.annotation.HubTask;
import io.processhub.annotation.Redelivery;
import io.processhub.process.TaskContext;

@Component
class InvoiceTasks {

	private final Mailer mailer;

	InvoiceTasks(Mailer mailer) {
		this.mailer = mailer;
	}

	@HubTask(timeout = "30s")
	@Redelivery(maxAttempts = 8)
	void send(SendInvoice invoice, TaskContext task) {
		this.mailer.send(invoice, task.idempotencyKey());
	}

	interface Mailer {

		void send(SendInvoice invoice, String idempotencyKey);

	}

}
