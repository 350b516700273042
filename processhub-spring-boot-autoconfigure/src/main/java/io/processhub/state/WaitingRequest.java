/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A request that its recipient has handled, and whose reply will be the
 * {@link ProcessResult} of the recipient. The request is persisted like the result.
 *
 * @param id the id of the request
 * @param rowKey the key of the row that stands for the request in the message table
 * @param body the request as JSON, which the reply repeats
 */
public record WaitingRequest(String id, String rowKey, String body) {

	static final String PREFIX = ProcessResult.REMINDER_NAME + ":";

	public static List<WaitingRequest> allOf(Reminders reminders) {
		List<WaitingRequest> requests = new ArrayList<>();
		reminders.byName().forEach((name, reminder) -> {
			if (name.startsWith(PREFIX)) {
				requests.add(new WaitingRequest(name.substring(PREFIX.length()),
						reminder.context().getOrDefault("key", ""), reminder.context().getOrDefault("body", "")));
			}
		});
		return requests;
	}

	public String reminderName() {
		return PREFIX + this.id;
	}

	public Reminder toReminder() {
		return Reminder.ofFields(Map.of("key", this.rowKey, "body", this.body));
	}

}
