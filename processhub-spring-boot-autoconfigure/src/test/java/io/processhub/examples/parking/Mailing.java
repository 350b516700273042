/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

import java.util.List;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.ProcessContext;

/**
 * Splits a long job into one message for each step.
 */
@HubProcess(value = "mailing", onDemand = "mailing-*")
class Mailing {

	private final Mailer mailer;

	Mailing(Mailer mailer) {
		this.mailer = mailer;
	}

	@OnMessage
	void sendNext(Remaining remaining, ProcessContext context) {
		List<String> ids = remaining.ids();
		if (!ids.isEmpty()) {
			this.mailer.send(ids.get(0), "news");
			context.self().send(new Remaining(ids.subList(1, ids.size())));
		}
	}

	record Remaining(List<String> ids) {
	}

}
