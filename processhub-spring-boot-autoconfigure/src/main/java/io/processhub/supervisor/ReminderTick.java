/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.processhub.logging.SafeLog;
import io.processhub.state.Reminder;

/**
 * A reminder that is due, in the mailbox of its process. Before it is handled, it is
 * replaced by the next one, or dropped, as part of the state that the handler changes: a
 * state without the change still has the reminder.
 */
final class ReminderTick implements Tick {

	private final Cell cell;

	private final String name;

	private Reminder reminder;

	private boolean begun;

	/**
	 * What has taken the place of the reminder.
	 */
	private @Nullable Reminder next;

	ReminderTick(Cell cell, String name, Reminder reminder) {
		this.cell = cell;
		this.name = name;
		this.reminder = reminder;
	}

	@Override
	public Object message() {
		return this.cell.type().readMessage(this.reminder, this.cell.supervision.codec);
	}

	@Override
	public Map<String, Object> context() {
		return Map.copyOf(this.reminder.context());
	}

	@Override
	public boolean put() {
		return true;
	}

	@Override
	public boolean taken() {
		Reminder current = this.cell.reminders().get(this.name);
		boolean valid = current != null && current.due() == this.reminder.due();
		if (current != null && valid) {
			// It may have another message by now
			this.reminder = current;
		}
		else {
			this.cell.reminding().silence(this.name);
		}
		return valid;
	}

	/**
	 * The handler is about to be called, or never will be.
	 */
	void begin() {
		synchronized (this.cell) {
			if (!this.begun) {
				this.begun = true;
				this.next = this.reminder.next(this.cell.supervision.scheduler);
				this.cell.reminding().change(this.name, this.next);
			}
		}
	}

	@Override
	public void handled(boolean failed) {
		boolean again = failed && this.begun;
		begin();
		synchronized (this.cell) {
			if (again) {
				comeAgain();
			}
			if (failed) {
				this.cell.persistence().onReminderFailed(this.name, this.cell.reminders().get(this.name));
			}
			this.cell.reminding().silence(this.name);
		}
	}

	/**
	 * Let the reminder come again, unless its handler has set another one, and what it
	 * has done counts.
	 */
	private void comeAgain() {
		if (!this.cell.persistence().isDiscardingChanges() && this.cell.reminders().get(this.name) != this.next) {
			return;
		}
		Reminder after = this.reminder.afterFailure(this.cell.supervision.scheduler);
		this.cell.reminding().change(this.name, after);
		if (after == null) {
			SafeLog.error(Supervision.logger,
					this.cell.supervision.text(this.cell.id,
							"its reminder '%s' is given up: the handler has thrown an exception each time for a day"
								.formatted(this.name)),
					null);
		}
	}

}
