/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.processhub.state.Reminder;
import io.processhub.state.Reminders;

/**
 * The reminders that the next instance begins with after a crash: those that were saved
 * with its state, but for some that would lead to the same crash. Guarded by the monitor
 * of the cell.
 */
final class SafeReminders {

	private Reminders present = Reminders.NONE;

	/**
	 * What replaces the reminders, by name, of the states that were serialized until
	 * then, or {@code null} if nothing does.
	 */
	private @Nullable Map<String, @Nullable Reminder> replaced;

	/**
	 * The number of the last of these states.
	 */
	private long until;

	void begin(Reminders reminders) {
		this.present = reminders;
		this.replaced = null;
	}

	Reminders get() {
		return this.present;
	}

	/**
	 * Note that reminders are safe.
	 * @param number the number of the state that they were saved with
	 * @param reminders the reminders
	 */
	void saved(long number, Reminders reminders) {
		this.present = reminders;
		Map<String, @Nullable Reminder> others = this.replaced;
		if (others != null && number <= this.until) {
			others.forEach((name, reminder) -> this.present = this.present.with(name, reminder));
		}
		else {
			this.replaced = null;
		}
	}

	/**
	 * Replace a reminder of all states that were serialized until now.
	 * @param name its name
	 * @param reminder the other one, or {@code null} for none
	 * @param until the number of the last of these states
	 */
	void replace(String name, @Nullable Reminder reminder, long until) {
		Map<String, @Nullable Reminder> others = (this.replaced != null) ? this.replaced : new HashMap<>(2);
		others.put(name, reminder);
		this.replaced = others;
		this.until = until;
		this.present = this.present.with(name, reminder);
	}

}
