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
 * The reminders that the next instance starts with after a crash. These are the reminders
 * of the last persisted snapshot, except that a reminder whose handler has failed is
 * overridden, for example by its retry. It would otherwise fire again immediately and
 * cause the same crash. Guarded by the monitor of the cell.
 */
final class PersistedReminders {

	private Reminders current = Reminders.NONE;

	/**
	 * The overrides by reminder name, or {@code null} if there are none.
	 */
	private @Nullable Map<String, Replacement> overrides;

	void begin(Reminders reminders) {
		this.current = reminders;
		this.overrides = null;
	}

	Reminders get() {
		return this.current;
	}

	boolean hasOverrides() {
		return this.overrides != null;
	}

	/**
	 * Record the reminders of a snapshot that has been persisted.
	 * @param number the sequence number of the snapshot
	 */
	void saved(long number, Reminders reminders) {
		this.current = reminders;
		Map<String, Replacement> others = this.overrides;
		if (others != null) {
			others.values().removeIf((other) -> other.until() < number);
			others.forEach((name, other) -> this.current = this.current.with(name, other.reminder()));
			this.overrides = others.isEmpty() ? null : others;
		}
	}

	/**
	 * Override a reminder in all snapshots that have been taken so far.
	 * @param reminder the replacement, or {@code null} to remove the reminder
	 * @param until the sequence number of the latest snapshot
	 */
	void replace(String name, @Nullable Reminder reminder, long until) {
		Map<String, Replacement> others = (this.overrides != null) ? this.overrides : new HashMap<>(2);
		others.put(name, new Replacement(reminder, until));
		this.overrides = others;
		this.current = this.current.with(name, reminder);
	}

	private record Replacement(@Nullable Reminder reminder, long until) {
	}

}
