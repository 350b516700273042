/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * The result of a process. The result is persisted as a reminder that never fires, so it
 * is committed and rolled back with the state.
 *
 * @param failed whether the process has completed exceptionally
 * @param types the class name of the value, or the class names of the exception; empty if
 * the value is {@code null}
 * @param text the value as JSON, or the message of the exception
 */
public record ProcessResult(boolean failed, List<String> types, String text) {

	public static final String REMINDER_NAME = "processhub.result";

	public static final ProcessResult NULL = new ProcessResult(false, List.of(), "");

	public static @Nullable ProcessResult of(Reminders reminders) {
		Reminder reminder = reminders.get(REMINDER_NAME);
		if (reminder == null || !reminder.context().containsKey("types")) {
			return null;
		}
		Map<String, String> fields = reminder.context();
		return new ProcessResult(Boolean.parseBoolean(fields.get("failed")),
				List.of(StringUtils.commaDelimitedListToStringArray(fields.get("types"))),
				fields.getOrDefault("text", ""));
	}

	public Reminder toReminder() {
		return Reminder.ofFields(Map.of("failed", String.valueOf(this.failed), "types", String.join(",", this.types),
				"text", this.text));
	}

}
