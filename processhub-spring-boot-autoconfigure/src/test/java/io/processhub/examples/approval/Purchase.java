/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.approval;

import java.time.Duration;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnFailure;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.OnReply;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;
import io.processhub.process.RequestFailure;
import io.processhub.process.RequestOptions;

@HubProcess(value = "purchase", onDemand = "purchase-*")
class Purchase {

	@ProcessState
	Status status = Status.NEW;

	@OnMessage
	Status handle(Command command, ProcessContext context) {
		if (command == Command.SUBMIT && this.status == Status.NEW) {
			this.status = Status.AWAITING_APPROVAL;
			context.remind("deadline", Duration.ofDays(3), Command.CANCEL);
		}
		else if (command != Command.SUBMIT && this.status == Status.AWAITING_APPROVAL) {
			context.cancelReminder("deadline");
			decide(command == Command.APPROVE, context);
		}
		else if (command == Command.CANCEL) {
			context.cancelRequest("deliver");
		}
		return this.status;
	}

	private void decide(boolean approved, ProcessContext context) {
		this.status = approved ? Status.DELIVERING : Status.CANCELLED;
		if (approved) {
			context.request(new Deliver(context.id()),
					RequestOptions.named("deliver").timeout(Duration.ofHours(2)).cancelOnTimeout());
		}
	}

	@OnReply
	void delivered(Deliver request) {
		this.status = Status.DELIVERED;
	}

	@OnFailure
	void notDelivered(Deliver request, RequestFailure failure, ProcessContext context) {
		this.status = Status.CANCELLED;
		if (!failure.isCancelled() || failure.isOutcomeUnknown()) {
			context.request(new Recall(request.purchase()));
		}
	}

	enum Command {

		SUBMIT, APPROVE, CANCEL

	}

	enum Status {

		NEW, AWAITING_APPROVAL, DELIVERING, DELIVERED, CANCELLED

	}

	record Deliver(String purchase) {
	}

	record Recall(String purchase) {
	}

}
