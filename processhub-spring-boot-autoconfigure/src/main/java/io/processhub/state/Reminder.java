/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.processhub.process.When;
import io.processhub.time.HubScheduler;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Something that a process is to be reminded of. Times are those of the wall clock, in
 * milliseconds.
 *
 * @param due when it comes next
 * @param period the time between two reminders, or 0
 * @param cron the cron expression, or {@code null}
 * @param zone the time zone of the cron expression, or {@code null}
 * @param patience how late it may come, or -1 if that does not matter
 * @param messageClass the name of the class of a message that is JSON, or {@code null}
 * @param message the serialized message
 * @param delay how long after its setting it was to come, or -1 if it was not set so
 * @param planned when it was to come, before its handler threw an exception
 * @param failures how often in a row its handler has thrown one
 * @param context the texts that went with what its handler sent when it was set, by name
 * @since 0.1.0
 */
public record Reminder(long due, long period, @Nullable String cron, @Nullable String zone, long patience,
		@Nullable String messageClass, byte[] message, long delay, long planned, int failures,
		Map<String, String> context) {

	private static final long FIRST_PAUSE = Duration.ofSeconds(1).toMillis();

	private static final long LONGEST_PAUSE = Duration.ofHours(1).toMillis();

	/**
	 * How long after its time a reminder is tried again.
	 */
	private static final long LIMIT = Duration.ofDays(1).toMillis();

	/**
	 * Create a reminder whose handler has not thrown an exception.
	 */
	Reminder(long due, long period, @Nullable String cron, @Nullable String zone, long patience,
			@Nullable String messageClass, byte[] message) {
		this(due, period, cron, zone, patience, messageClass, message, -1, due, 0, Map.of());
	}

	/**
	 * Create a reminder.
	 * @param when when it is due
	 * @param time knows the time
	 * @param message the message
	 * @throws IllegalArgumentException if the cron expression is not valid, or has no
	 * next time
	 */
	public static Reminder of(When when, HubScheduler time, ReminderMessage message) {
		long now = time.currentTimeMillis();
		long patience = (when.patience() != null) ? when.patience().toMillis() : -1;
		if (when.cron() != null && when.zone() != null) {
			Instant next = time.next(when.cron(), when.zone(), Instant.ofEpochMilli(now));
			if (next == null) {
				throw new IllegalArgumentException("The cron expression '" + when.cron() + "' has no next time");
			}
			return new Reminder(next.toEpochMilli(), 0, when.cron(), when.zone().getId(), patience, message.type(),
					message.bytes());
		}
		long delay = (when.delay() != null) ? when.delay().toMillis() : -1;
		long due = (when.time() != null) ? when.time().toEpochMilli() : now + delay;
		return new Reminder(due, when.repeated() ? delay : 0, null, null, patience, message.type(), message.bytes(),
				delay, due, 0, Map.of());
	}

	/**
	 * Return what becomes of a reminder that each instance sets at its start: the one
	 * that is there stays in time if it was set in the same words, or if it is due and
	 * has not come yet.
	 * @param current the reminder that is there
	 * @param now the time
	 * @return this reminder, at the right time
	 */
	public Reminder setAgain(Reminder current, long now) {
		boolean same = this.period == current.period && Objects.equals(this.cron, current.cron)
				&& Objects.equals(this.zone, current.zone)
				&& (this.period > 0 || this.cron != null || (this.delay >= 0 && this.delay == current.delay));
		return (same || current.due <= now) ? at(current.due, current.planned, current.failures) : this;
	}

	/**
	 * Return the reminder after this one was given. Those that were missed count as
	 * given.
	 * @param time knows the time
	 * @return the next one, or {@code null} if there is none
	 */
	public @Nullable Reminder next(HubScheduler time) {
		long now = Math.max(time.currentTimeMillis(), this.planned);
		if (this.period > 0) {
			long next = this.planned + ((now - this.planned) / this.period + 1) * this.period;
			return at(next, next, 0);
		}
		Instant next = (this.cron != null && this.zone != null)
				? time.next(this.cron, ZoneId.of(this.zone), Instant.ofEpochMilli(now)) : null;
		return (next != null) ? at(next.toEpochMilli(), next.toEpochMilli(), 0) : null;
	}

	/**
	 * Return the reminder after the handler of this one has thrown an exception: the same
	 * after a pause, unless the next one comes first.
	 * @param time knows the time
	 * @return the reminder, or {@code null} if there is no next one and this one has
	 * failed for too long
	 */
	public @Nullable Reminder afterFailure(HubScheduler time) {
		long now = Math.max(time.currentTimeMillis(), this.due);
		long pause = Math.min(LONGEST_PAUSE, FIRST_PAUSE << Math.min(this.failures, 20));
		Reminder next = next(time);
		boolean over = (next != null) ? next.due <= now + pause : now + pause - this.planned > LIMIT;
		return over ? next : at(now + pause, this.planned, this.failures + 1);
	}

	private Reminder at(long due, long planned, int failures) {
		return new Reminder(due, this.period, this.cron, this.zone, this.patience, this.messageClass, this.message,
				this.delay, planned, failures, this.context);
	}

	/**
	 * Return the reminder with its message in another form.
	 */
	public Reminder with(ReminderMessage message) {
		return new Reminder(this.due, this.period, this.cron, this.zone, this.patience, message.type(), message.bytes(),
				this.delay, this.planned, this.failures, this.context);
	}

	/**
	 * Return the reminder with texts that go with its message.
	 */
	public Reminder in(Map<String, String> context) {
		return new Reminder(this.due, this.period, this.cron, this.zone, this.patience, this.messageClass, this.message,
				this.delay, this.planned, this.failures, context);
	}

	/**
	 * Return whether it is too late for this reminder.
	 */
	public boolean isToBeSkipped(long now) {
		return this.patience >= 0 && now - this.planned > this.patience;
	}

	void writeTo(WireWriter writer) {
		writer.writeLong(this.due).writeLong(this.period).writeOptionalString(this.cron);
		writer.writeOptionalString(this.zone).writeLong(this.patience).writeOptionalString(this.messageClass);
		writer.writeBytes(this.message);
	}

	static Reminder readFrom(WireReader reader) {
		return new Reminder(reader.readLong(), reader.readLong(), reader.readOptionalString(),
				reader.readOptionalString(), reader.readLong(), reader.readOptionalString(), reader.readBytes());
	}

	/**
	 * Write what the first form lacks, which comes behind all reminders.
	 */
	void writeRest(WireWriter writer) {
		writer.writeLong(this.delay).writeLong(this.planned).writeInt(this.failures);
	}

	Reminder withRest(WireReader reader) {
		return new Reminder(this.due, this.period, this.cron, this.zone, this.patience, this.messageClass, this.message,
				reader.readLong(), reader.readLong(), reader.readInt(), this.context);
	}

}
