/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.process.When;
import io.processhub.state.Reminder;
import io.processhub.state.Reminders;
import io.processhub.supervisor.CellPhase.Phase;
import io.processhub.time.HubScheduler;
import io.processhub.time.HubScheduler.Cancellable;

/**
 * Holds the reminders of a process, delivers them when they are due, and reports their
 * changes to the persistence. Guarded by the monitor of the cell.
 */
final class Reminding implements Runnable {

	/**
	 * The longest timer delay. The wall clock is checked again after this time, because
	 * it may have been adjusted.
	 */
	private static final long MAX_DELAY_MILLIS = Duration.ofMinutes(10).toMillis();

	private static final long RETRY_MILLIS = 100;

	private final Cell cell;

	private Reminders reminders = Reminders.NONE;

	/**
	 * The names of the reminders that wait in the mailbox, or are being handled.
	 */
	private final Set<String> ringing = new HashSet<>(2);

	/**
	 * Whether reminders are delivered, which requires a started instance.
	 */
	private boolean listening;

	private @Nullable Cancellable timer;

	private long setTo = Long.MAX_VALUE;

	Reminding(Cell cell) {
		this.cell = cell;
	}

	/**
	 * Set a reminder, replacing any reminder with the same name.
	 */
	static void set(Instance instance, String name, When when, Object message) {
		Cell cell = instance.cell();
		Supervision supervision = cell.supervision;
		Assert.state(!instance.isRunnable(), () -> supervision.text(cell.id,
				"a background process (HubRunnable) cannot have reminders; set them in another process, or wait in its loop"));
		Assert.state(cell.stateWriter().isAvailable(),
				() -> supervision.text(cell.id, "only processes with one instance have reminders"));
		// Fail now if the message has no handler. When the reminder fires, the error
		// could no longer be reported to the caller
		cell.type().handlers().find(cell.id, message);
		Reminder reminder = Reminder.of(when, supervision.scheduler,
				cell.type().serializer(supervision.codec).encodeReminderMessage(message));
		cell.type().readMessage(reminder, supervision.codec);
		replace(instance, name, reminder.in(supervision.propagation.captureTexts()));
	}

	static boolean cancel(Instance instance, String name) {
		Cell cell = instance.cell();
		synchronized (cell) {
			if (cell.reminders().get(name) == null) {
				return false;
			}
		}
		replace(instance, name, null);
		return true;
	}

	private static void replace(Instance instance, String name, @Nullable Reminder reminder) {
		Cell cell = instance.cell();
		cell.change(() -> {
			if (cell.instance() != instance) {
				return false;
			}
			Reminding reminding = cell.reminding();
			Reminder before = reminding.reminders.get(name);
			reminding.change(name, (before != null && reminder != null && cell.phase() == Phase.STARTING)
					? reminder.setAgain(before, reminding.time().currentTimeMillis()) : reminder);
			reminding.silence(name);
			return true;
		});
	}

	/**
	 * Return the next due time of each reminder of a process, by name.
	 */
	static Map<String, Instant> due(Cell cell) {
		Map<String, Instant> due = new TreeMap<>();
		synchronized (cell) {
			cell.reminders().byName().forEach((name, reminder) -> due.put(name, Instant.ofEpochMilli(reminder.due())));
		}
		return due;
	}

	// Called under the monitor of the cell

	Reminders reminders() {
		return this.reminders;
	}

	/**
	 * Replace the reminders with those of a snapshot.
	 */
	void restore(Reminders saved) {
		this.reminders = saved;
		if (this.cell.phase() == Phase.UP) {
			setTimer();
		}
	}

	/**
	 * Replace or remove a reminder, and report the change to the persistence.
	 */
	void change(String name, @Nullable Reminder reminder) {
		this.reminders = this.reminders.with(name, reminder);
		this.cell.persistence().onRemindersChanged();
	}

	/**
	 * Start delivering reminders.
	 */
	void listen() {
		stop();
		this.ringing.clear();
		this.listening = true;
		setTimer();
	}

	/**
	 * Stop delivering reminders.
	 */
	void close() {
		stop();
		this.listening = false;
	}

	/**
	 * Record that a reminder is no longer enqueued or being handled, so that it can fire
	 * again.
	 */
	void silence(String name) {
		this.ringing.remove(name);
		setTimer();
	}

	/**
	 * Set the timer to the earliest reminder that is not enqueued.
	 */
	private void setTimer() {
		if (!this.listening) {
			return;
		}
		long next = Long.MAX_VALUE;
		for (Map.Entry<String, Reminder> reminder : this.reminders.byName().entrySet()) {
			if (!this.ringing.contains(reminder.getKey())) {
				next = Math.min(next, reminder.getValue().due());
			}
		}
		if (next != this.setTo) {
			stop();
			if (next != Long.MAX_VALUE) {
				setTimerTo(next, next - time().currentTimeMillis());
			}
		}
	}

	private void setTimerTo(long due, long delay) {
		this.setTo = due;
		this.timer = time().schedule(Duration.ofMillis(Math.max(0, Math.min(delay, MAX_DELAY_MILLIS))), this);
	}

	private void stop() {
		if (this.timer != null) {
			this.timer.cancel();
		}
		this.timer = null;
		this.setTo = Long.MAX_VALUE;
	}

	private HubScheduler time() {
		return this.cell.supervision.scheduler;
	}

	/**
	 * Enqueue the reminders that are due. Called on a thread of the scheduler.
	 */
	@Override
	public void run() {
		this.cell.change(() -> {
			stop();
			// The next instance sets its own timer
			boolean up = this.cell.phase() == Phase.UP && !this.cell.isEnding();
			if (up) {
				ring();
			}
			return up;
		});
	}

	private void ring() {
		long now = time().currentTimeMillis();
		List<String> due = new ArrayList<>();
		this.reminders.byName().forEach((name, reminder) -> {
			if (reminder.due() <= now && !this.ringing.contains(name)) {
				due.add(name);
			}
		});
		for (String name : due) {
			Reminder reminder = this.reminders.get(name);
			if (reminder == null) {
				continue;
			}
			if (reminder.isToBeSkipped(now)) {
				this.reminders = this.reminders.with(name, reminder.next(time()));
			}
			else if (this.cell.isFull()) {
				setTimerTo(reminder.due(), RETRY_MILLIS);
				return;
			}
			else {
				this.ringing.add(name);
				this.cell.enqueue(new ReminderTick(this.cell, name, reminder));
			}
		}
		setTimer();
	}

}
