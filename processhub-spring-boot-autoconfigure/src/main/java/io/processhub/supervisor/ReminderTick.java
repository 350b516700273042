/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.processhub.logging.ErrorText;
import io.processhub.logging.SafeLog;
import io.processhub.state.Reminder;
import io.processhub.state.Reminders;
import io.processhub.state.Snapshot;

/**
 * A due reminder in the mailbox of its process. Before the handler runs, the reminder is
 * replaced by its next occurrence or removed. That change is persisted together with the
 * changes of the handler, so if those are lost, the reminder fires again.
 */
final class ReminderTick implements Tick {

	private final Cell cell;

	private final String name;

	private Reminder reminder;

	private boolean begun;

	/**
	 * The next occurrence that has replaced the reminder, if it recurs.
	 */
	private @Nullable Reminder next;

	ReminderTick(Cell cell, String name, Reminder reminder) {
		this.cell = cell;
		this.name = name;
		this.reminder = reminder;
	}

	String name() {
		return this.name;
	}

	int attempt() {
		return this.reminder.failures() + 1;
	}

	@Override
	public Object message() {
		return this.cell.type().readMessage(this.reminder, this.cell.context.codec);
	}

	@Override
	public Map<String, Object> context() {
		return Map.copyOf(this.reminder.context());
	}

	@Override
	public boolean onEnqueue() {
		return true;
	}

	@Override
	public boolean onDequeue() {
		Reminder current = this.cell.reminders().get(this.name);
		boolean valid = current != null && current.due() == this.reminder.due();
		if (current != null && valid) {
			// Use the current reminder, because it may have been set again with another
			// message in the meantime
			this.reminder = current;
		}
		else {
			this.cell.reminderScheduler().markDequeued(this.name);
		}
		return valid;
	}

	/**
	 * Advance the reminder to its next occurrence, or remove it. Called before the
	 * handler, or in its place if no handler can be invoked.
	 */
	void begin() {
		synchronized (this.cell) {
			if (!this.begun) {
				this.begun = true;
				this.next = this.reminder.next(this.cell.context.scheduler);
				this.cell.reminderScheduler().change(this.name, this.next);
			}
		}
	}

	/**
	 * Put this reminder back into a snapshot that was taken while its handler is running,
	 * so that a process that continues from the snapshot receives the reminder again. As
	 * with a {@linkplain #scheduleRetry retry}, a replacement of the reminder stands.
	 */
	Snapshot restoreIn(Snapshot snapshot) {
		synchronized (this.cell) {
			Reminders reminders = snapshot.reminders();
			return (this.begun && reminders.get(this.name) == this.next)
					? snapshot.withReminders(reminders.with(this.name, this.reminder)) : snapshot;
		}
	}

	@Override
	public void handled(@Nullable Throwable failure) {
		begin();
		synchronized (this.cell) {
			if (failure != null) {
				scheduleRetry(failure);
				this.cell.persistence().onReminderFailed(this.name, this.cell.reminders().get(this.name));
			}
			this.cell.reminderScheduler().markDequeued(this.name);
		}
	}

	/**
	 * Schedule a retry of the failed reminder. If the handler has set this reminder
	 * again, or has cancelled its next occurrence, that change stands and there is no
	 * retry. Cancelling a one-time reminder does not prevent the retry, because
	 * {@link #begin()} has already removed it. The retry is also scheduled if the
	 * handler's changes will be discarded, as after a crash of a {@code CLUSTER} or
	 * {@code STORE} process.
	 */
	private void scheduleRetry(Throwable failure) {
		if (!this.cell.persistence().isDiscardingChanges() && this.cell.reminders().get(this.name) != this.next) {
			return;
		}
		Reminder after = this.reminder.afterFailure(this.cell.context.scheduler, ErrorText.withRoot(failure));
		this.cell.reminderScheduler().change(this.name, after);
		if (!after.isScheduled()) {
			SafeLog.error(SupervisorContext.logger,
					this.cell.context.describe(this.cell.id,
							"its reminder '%s' has failed permanently, and is kept until it is repeated or dropped: %s"
								.formatted(this.name, after.error())),
					null);
		}
	}

}
