/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.FailedReminder;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The reminders of a process, by name. Immutable, so that a snapshot that is being saved
 * keeps the reminders that it was taken with.
 *
 * @param byName the reminders
 */
public record Reminders(Map<String, Reminder> byName) {

	/**
	 * The maximum number of reminders of a process. Every snapshot contains all of them.
	 */
	static final int CAPACITY = 1000;

	public static final Reminders NONE = new Reminders(Map.of());

	public @Nullable Reminder get(String name) {
		return this.byName.get(name);
	}

	public boolean isEmpty() {
		return this.byName.isEmpty();
	}

	/**
	 * Return whether there are no reminders other than the one that stands for the
	 * result.
	 */
	public boolean hasOnlyResult() {
		return this.byName.keySet().stream().allMatch(ProcessResult.REMINDER_NAME::equals);
	}

	/**
	 * Return whether a reminder is due at or before a time in epoch milliseconds.
	 */
	public boolean isAnyDueBy(long time) {
		return this.byName.values().stream().anyMatch((reminder) -> reminder.due() <= time);
	}

	/**
	 * Return a copy in which the named reminder is set, or removed if it is {@code null}.
	 */
	public Reminders with(String name, @Nullable Reminder reminder) {
		Map<String, Reminder> changed = new LinkedHashMap<>(this.byName);
		if (reminder != null) {
			changed.put(name, reminder);
		}
		else {
			changed.remove(name);
		}
		Assert.state(changed.size() <= CAPACITY,
				() -> "A process can have %d reminders at most, including failed reminders".formatted(CAPACITY));
		return changed.isEmpty() ? NONE : new Reminders(Collections.unmodifiableMap(changed));
	}

	/**
	 * Return the wall-clock time at which the earliest reminder is due, or {@code null}
	 * if there are no reminders.
	 */
	@Nullable Instant due() {
		return this.byName.values()
			.stream()
			.map((reminder) -> Instant.ofEpochMilli(reminder.due()))
			.min(Comparator.naturalOrder())
			.orElse(null);
	}

	/**
	 * Describe the reminders whose last attempt has failed.
	 */
	public List<FailedReminder> failed(String processId) {
		List<FailedReminder> failed = new ArrayList<>();
		this.byName.forEach((name, reminder) -> {
			String error = reminder.error();
			if (error != null) {
				failed.add(new FailedReminder(new ReminderId(processId, name).toString(), processId, name,
						reminder.isScheduled() ? Instant.ofEpochMilli(reminder.due()) : null, error));
			}
		});
		return failed;
	}

	/**
	 * Return whether a reminder was set by the application, as opposed to standing for
	 * the result.
	 */
	public static boolean isOfApplication(String name) {
		return !name.equals(ProcessResult.REMINDER_NAME);
	}

	/**
	 * Write the reminders.
	 * @param followed whether other fields follow, which requires the optional sections
	 */
	void writeTo(WireWriter writer, boolean followed) {
		writer.writeAll(this.byName.entrySet(), (to, reminder) -> {
			to.writeString(reminder.getKey());
			reminder.getValue().writeTo(to);
		});
		writer.writeAll(this.byName.values(), (to, reminder) -> reminder.writeExtension(to));
		if (followed || this.byName.values().stream().anyMatch((reminder) -> !reminder.context().isEmpty())) {

			writer.writeAll(this.byName.values(), (to, reminder) -> to.writeStrings(reminder.context()));
		}
	}

	static Reminders readFrom(WireReader reader) {
		Map<String, Reminder> reminders = new LinkedHashMap<>();
		List<Map.Entry<String, Reminder>> read = reader
			.readAll((from) -> Map.entry(from.readString(), Reminder.readFrom(from)));
		int complete = (reader.remaining() > 0) ? reader.readCount() : 0;
		Assert.state(complete == 0 || complete == read.size(), "The reminders are damaged");
		read.forEach((reminder) -> reminders.put(reminder.getKey(),
				(complete > 0) ? reminder.getValue().readExtension(reader) : reminder.getValue()));
		if (reader.remaining() > 0) {
			List<Map<String, String>> contexts = reader.readAll(WireReader::readStrings);
			Assert.state(contexts.size() == read.size(), "The reminders are damaged");
			Iterator<Map<String, String>> next = contexts.iterator();
			reminders.replaceAll((name, reminder) -> reminder.withContext(next.next()));
		}
		return reminders.isEmpty() ? NONE : new Reminders(Collections.unmodifiableMap(reminders));
	}

}
