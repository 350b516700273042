/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

/**
 * A request whose final outcome the requester has not handled yet.
 *
 * @param id the id of the request
 * @param name the class name of the request, without the package
 * @param recipient the id of the receiving process or task queue
 * @param sentAt when the request was made
 * @param failureReported whether an unknown outcome has been reported to the requester
 * @see OpenRequests
 */
public record OpenRequest(String id, String name, String recipient, Instant sentAt, boolean failureReported) {

	/**
	 * The due time of the reminders that stand for requests.
	 */
	public static final Instant NEVER = Instant.parse("2200-01-01T00:00:00.001Z");

	private static final String PREFIX = "processhub.request:";

	private static final byte[] EMPTY_STRING = { '"', '"' };

	static boolean isReminderName(String name) {
		return name.startsWith(PREFIX);
	}

	static List<OpenRequest> listed(Reminders reminders) {
		return reminders.byName()
			.entrySet()
			.stream()
			.filter((entry) -> isReminderName(entry.getKey()))
			.map((entry) -> of(entry.getKey().substring(PREFIX.length()), entry.getValue()))
			.toList();
	}

	static @Nullable OpenRequest find(Reminders reminders, String id) {
		Reminder reminder = reminders.get(PREFIX + id);
		return (reminder != null) ? of(id, reminder) : null;
	}

	private static OpenRequest of(String id, Reminder reminder) {
		return new OpenRequest(id, reminder.context().getOrDefault("name", ""),
				reminder.context().getOrDefault("recipient", ""), Instant.ofEpochMilli(reminder.planned()),
				reminder.failures() > 0);
	}

	public OpenRequest withFailureReported() {
		return new OpenRequest(this.id, this.name, this.recipient, this.sentAt, true);
	}

	OpenRequest withSentAt(Instant time) {
		return new OpenRequest(this.id, this.name, this.recipient, time, this.failureReported);
	}

	String reminderName() {
		return PREFIX + this.id;
	}

	Reminder toReminder() {
		return new Reminder(NEVER.toEpochMilli(), 0, null, null, -1, String.class.getName(), EMPTY_STRING, -1,
				this.sentAt.toEpochMilli(), this.failureReported ? 1 : 0,
				new TreeMap<>(Map.of("name", this.name, "recipient", this.recipient)));
	}
}
