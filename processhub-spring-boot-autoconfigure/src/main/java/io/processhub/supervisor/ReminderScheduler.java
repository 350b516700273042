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

import io.processhub.memory.NameLimit;
import io.processhub.process.ProcessStart;
import io.processhub.process.When;
import io.processhub.state.DeclaredReminders;
import io.processhub.state.Reminder;
import io.processhub.state.Reminders;
import io.processhub.supervisor.CellPhase.Phase;
import io.processhub.time.HubScheduler;
import io.processhub.time.HubScheduler.Cancellable;

/**
 * Holds the reminders of a process, delivers them when they are due, and reports their
 * changes to the persistence. Guarded by the monitor of the cell.
 */
final class ReminderScheduler implements Runnable {

	private static final long RETRY_MILLIS = 100;

	private final Cell cell;

	private Reminders reminders = Reminders.NONE;

	/**
	 * The names of the reminders that wait in the mailbox, or are being handled.
	 */
	private final Set<String> enqueued = new HashSet<>(2);

	/**
	 * Whether reminders are delivered, which requires a started instance.
	 */
	private boolean started;

	private @Nullable Cancellable timer;

	private long timerDueAt = Long.MAX_VALUE;

	ReminderScheduler(Cell cell) {
		this.cell = cell;
	}

	/**
	 * Set a reminder, replacing any reminder with the same name.
	 */
	static void set(Instance instance, String name, When when, Object message) {
		Cell cell = instance.cell();
		SupervisorContext context = cell.context;
		Assert.state(!instance.isRunnable(), () -> context.describe(cell.id,
				"a background process (HubRunnable) cannot have reminders; set them in another process, or wait in its loop"));
		Assert.state(cell.stateWriter().isAvailable(),
				() -> context.describe(cell.id, "only processes with one instance have reminders"));
		checkName(cell, name);
		// Fail now if the message has no handler. When the reminder fires, the error
		// could no longer be reported to the caller
		cell.type().handlers().find(cell.id, message);
		Reminder reminder = Reminder.of(when, context.scheduler,
				cell.type().serializer(context.codec).encodeReminderMessage(message));
		cell.type().readMessage(reminder, context.codec);
		replace(instance, name, reminder.withContext(context.propagation.captureTexts()));
	}

	/**
	 * Check the name of a new reminder. A stored reminder may have a longer name, and
	 * must remain replaceable.
	 */
	private static void checkName(Cell cell, String name) {
		synchronized (cell) {
			if (cell.reminders().get(name) == null) {
				NameLimit.check("name", name);
			}
		}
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

	static void replace(Instance instance, String name, @Nullable Reminder reminder) {
		Cell cell = instance.cell();
		cell.change(() -> {
			if (cell.instance() != instance) {
				return false;
			}
			ReminderScheduler reminderScheduler = cell.reminderScheduler();
			Reminder before = reminderScheduler.reminders.get(name);
			reminderScheduler.change(name, (before != null && reminder != null && cell.phase() == Phase.STARTING)
					? reminder.mergeWithExisting(before, reminderScheduler.scheduler().sharedTimeMillis()) : reminder);
			reminderScheduler.markDequeued(name);
			return true;
		});
	}

	/**
	 * End the reminders that the code of a process has stopped setting. Called when
	 * {@code started} has returned, before any reminder is delivered.
	 * @param before the reminders with which the instance was created
	 */
	static void followCode(Instance instance, Reminders before) {
		Cell cell = instance.cell();
		DeclaredReminders declared;
		synchronized (cell) {
			declared = new DeclaredReminders(before, cell.reminders());
		}
		if (declared.after().isEmpty()) {
			return;
		}
		Map<String, Reminder> marked = declared.marked(instance.startCause() == ProcessStart.CREATED,
				cell.context.scheduler.sharedTimeMillis());
		List<String> obsolete = declared.obsolete((reminder) -> hasHandler(cell, reminder));
		synchronized (cell) {
			if (cell.instance() != instance) {
				return;
			}
			marked.forEach((name, reminder) -> {
				if (cell.reminders().get(name) == declared.after().get(name)) {
					cell.reminderScheduler().change(name, reminder);
				}
			});
			obsolete.forEach((name) -> cell.reminderScheduler().change(name, null));
		}
		if (!obsolete.isEmpty()) {
			SupervisorContext.logger.debug(cell.context.describe(cell.id,
					"its reminders %s have ended, because started() has not set them again".formatted(obsolete)));
		}
	}

	private static boolean hasHandler(Cell cell, Reminder reminder) {
		try {
			cell.type().handlers().find(cell.id, cell.type().readMessage(reminder, cell.context.codec));
			return true;
		}
		catch (RuntimeException | LinkageError ex) {
			return false;
		}
	}

	/**
	 * Return the next due time of each reminder of a process, by name.
	 */
	static Map<String, Instant> due(Cell cell) {
		Map<String, Instant> due = new TreeMap<>();
		synchronized (cell) {
			cell.reminders().byName().forEach((name, reminder) -> {
				if (reminder.isScheduled()) {
					due.put(name, Instant.ofEpochMilli(reminder.due()));
				}
			});
		}
		return due;
	}

	// The caller of the following methods, except for run(), must hold the cell's monitor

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
	void start() {
		cancelTimer();
		this.enqueued.clear();
		this.started = true;
		setTimer();
	}

	/**
	 * Stop delivering reminders.
	 */
	void close() {
		cancelTimer();
		this.started = false;
	}

	/**
	 * Record that a reminder is no longer enqueued or being handled, so that it can fire
	 * again.
	 */
	void markDequeued(String name) {
		this.enqueued.remove(name);
		setTimer();
	}

	/**
	 * Set the timer to the earliest reminder that is not enqueued.
	 */
	private void setTimer() {
		if (!this.started) {
			return;
		}
		long next = Long.MAX_VALUE;
		for (Map.Entry<String, Reminder> reminder : this.reminders.byName().entrySet()) {
			if (!this.enqueued.contains(reminder.getKey()) && reminder.getValue().isScheduled()) {
				next = Math.min(next, reminder.getValue().due());
			}
		}
		if (next != this.timerDueAt) {
			cancelTimer();
			if (next != Long.MAX_VALUE) {
				setTimerTo(next, next - scheduler().sharedTimeMillis());
			}
		}
	}

	private void setTimerTo(long due, long delay) {
		this.timerDueAt = due;
		this.timer = scheduler().scheduleByWallClock(Duration.ofMillis(Math.max(0, delay)), this);
	}

	private void cancelTimer() {
		if (this.timer != null) {
			this.timer.cancel();
		}
		this.timer = null;
		this.timerDueAt = Long.MAX_VALUE;
	}

	private HubScheduler scheduler() {
		return this.cell.context.scheduler;
	}

	/**
	 * Enqueue the reminders that are due. Called on a thread of the scheduler.
	 */
	@Override
	public void run() {
		this.cell.change(() -> {
			cancelTimer();
			// Do nothing unless an instance is running, because the timer is set again
			// when the next instance starts
			boolean up = this.cell.phase() == Phase.UP && !this.cell.isEnding();
			if (up) {
				enqueueDue();
			}
			return up;
		});
	}

	private void enqueueDue() {
		long now = scheduler().sharedTimeMillis();
		List<String> due = new ArrayList<>();
		this.reminders.byName().forEach((name, reminder) -> {
			if (reminder.due() <= now && !this.enqueued.contains(name)) {
				due.add(name);
			}
		});
		for (String name : due) {
			Reminder reminder = this.reminders.get(name);
			if (reminder == null) {
				continue;
			}
			if (reminder.isToBeSkipped(now)) {
				change(name, reminder.afterSkip(scheduler()));
			}
			else if (this.cell.isFull()) {
				setTimerTo(reminder.due(), RETRY_MILLIS);
				return;
			}
			else {
				this.enqueued.add(name);
				this.cell.enqueue(new ReminderTick(this.cell, name, reminder));
			}
		}
		setTimer();
	}

}
