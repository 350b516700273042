/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Map;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.ProcessContext;
import io.processhub.process.When;

/**
 * A parking permit with a reminder of each kind.
 */
@HubProcess(value = "permit", onDemand = "permit-*")
class Permit {

	private final Mailer mailer;

	Permit(Mailer mailer) {
		this.mailer = mailer;
	}

	@OnMessage
	Map<String, Instant> issue(Issue permit, ProcessContext context) {
		When mondays = When.cron("0 0 9 * * MON", ZoneId.of("Europe/Berlin"));
		context.remind("renewal", permit.validUntil(), new Mail("renewal"));
		context.remind("invoice", When.every(Duration.ofDays(30)), new Mail("invoice"));
		context.remind("news", mondays.skippedAfter(Duration.ofHours(3)), new Mail("news"));
		return context.reminders();
	}

	@OnMessage
	void mail(Mail reminder, ProcessContext context) {
		this.mailer.send(context.id(), reminder.template());
	}

	record Issue(Instant validUntil) {
	}

	record Mail(String template) {
	}

}
