/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

import io.processhub.process.When;
import io.processhub.time.Backoff;
import io.processhub.time.HubScheduler;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * A persistent timer of a process. Times are wall-clock times, and all times and
 * durations are in milliseconds.
 *
 * @param due when the reminder fires next
 * @param period the interval of a periodic reminder, or 0
 * @param cron the cron expression, or {@code null}
 * @param zone the time zone of the cron expression, or {@code null}
 * @param maxLateness how late the reminder may fire before it is skipped, or -1 for no
 * limit
 * @param messageClass the class name of the message if it is JSON, otherwise {@code null}
 * @param message the serialized message
 * @param delay the delay that the reminder was set with, or -1 if it was not set with a
 * delay
 * @param planned the originally scheduled time, which differs from {@code due} while a
 * failed handler is being retried
 * @param failures the number of consecutive failures of the handler
 * @param context the propagated context values at the time the reminder was set, by name.
 * The map also holds the {@linkplain #error() error}, and the mark of
 * {@link DeclaredReminders}
 */
public record Reminder(long due, long period, @Nullable String cron, @Nullable String zone, long maxLateness,
		@Nullable String messageClass, byte[] message, long delay, long planned, int failures,
		Map<String, String> context) {

	/**
	 * The due time of a reminder that has no attempt left.
	 */
	public static final Instant NO_DUE_TIME = Instant.parse("2200-01-01T00:00:00.001Z");

	private static final Backoff BACKOFF = Backoff.exponential(Duration.ofSeconds(1), Duration.ofHours(1));

	/**
	 * The number of attempts for a reminder that has no next occurrence. Their backoffs
	 * add up to about a day. Unlike a deadline, a count is not used up by downtime.
	 */
	private static final int MAX_ATTEMPTS = 35;

	private static final String ERROR = "processhub.error";

	private static final int MAX_ERROR_LENGTH = 500;

	private static final long NEVER = NO_DUE_TIME.toEpochMilli();

	/**
	 * Create a reminder that has not failed yet.
	 */
	Reminder(long due, long period, @Nullable String cron, @Nullable String zone, long maxLateness,
			@Nullable String messageClass, byte[] message) {
		this(due, period, cron, zone, maxLateness, messageClass, message, -1, due, 0, Map.of());
	}

	/**
	 * Create a reminder that never fires, and only carries the given fields in its
	 * context.
	 */
	static Reminder ofFields(Map<String, String> fields) {
		return new Reminder(NEVER, 0, null, null, -1, String.class.getName(), new byte[] { '"', '"' })
			.withContext(new TreeMap<>(fields));
	}

	/**
	 * Create a reminder from a schedule.
	 * @throws IllegalArgumentException if the cron expression is not valid, or has no
	 * next time
	 */
	public static Reminder of(When when, HubScheduler time, ReminderMessage message) {
		long now = time.sharedTimeMillis();
		long maxLateness = (when.patience() != null) ? when.patience().toMillis() : -1;
		if (when.cron() != null && when.zone() != null) {
			Instant next = time.next(when.cron(), when.zone(), Instant.ofEpochMilli(now));
			if (next == null) {
				throw new IllegalArgumentException("The cron expression '" + when.cron() + "' has no next time");
			}
			return new Reminder(next.toEpochMilli(), 0, when.cron(), when.zone().getId(), maxLateness, message.type(),
					message.bytes());
		}
		long delay = (when.delay() != null) ? when.delay().toMillis() : -1;
		long due = (when.time() != null) ? when.time().toEpochMilli() : now + delay;
		return new Reminder(due, when.repeated() ? delay : 0, null, null, maxLateness, message.type(), message.bytes(),
				delay, due, 0, Map.of());
	}

	/**
	 * Merge this reminder with an existing one of the same name. A starting instance may
	 * set its reminders again, which must not postpone them. The due time of the existing
	 * reminder is therefore kept if it has the same schedule, or if it is overdue and has
	 * not fired yet.
	 * @param current the existing reminder
	 */
	public Reminder mergeWithExisting(Reminder current, long now) {
		boolean same = this.period == current.period && Objects.equals(this.cron, current.cron)
				&& Objects.equals(this.zone, current.zone) && (isRepeating() || (this.delay == current.delay
						&& (this.delay >= 0 || (this.planned == current.planned && current.isScheduled()))));
		Reminder merged = (same || current.due <= now) ? at(current.due, current.planned, current.failures) : this;
		return merged.withError(current.error());
	}

	/**
	 * Return the next occurrence after this one has fired. Missed occurrences are
	 * skipped.
	 * @return the next occurrence, or {@code null} if there is none
	 */
	public @Nullable Reminder next(HubScheduler time) {
		return next(time, 0);
	}

	/**
	 * Return the next occurrence that is less than {@code lookBack} overdue.
	 */
	private @Nullable Reminder next(HubScheduler time, long lookBack) {
		if (Math.max(this.due, time.sharedTimeMillis()) < this.planned) {
			// A redrive does not replace the next regular occurrence
			return at(this.planned, this.planned, 0);
		}
		long after = Math.max(time.sharedTimeMillis() - lookBack, this.planned);
		if (this.period > 0) {
			long next = this.planned + ((after - this.planned) / this.period + 1) * this.period;
			return at(next, next, 0);
		}
		Instant next = (this.cron != null && this.zone != null)
				? time.next(this.cron, ZoneId.of(this.zone), Instant.ofEpochMilli(after)) : null;
		return (next != null) ? at(next.toEpochMilli(), next.toEpochMilli(), 0) : null;
	}

	/**
	 * Return the reminder to keep after a failed attempt. That is a retry with
	 * exponential backoff, unless the next regular occurrence comes first or no attempt
	 * is left.
	 */
	public Reminder afterFailure(HubScheduler time, String error) {
		long retryAt = Math.max(time.sharedTimeMillis(), this.due) + BACKOFF.nominalDelay(this.failures).toMillis();
		Reminder next = next(time);
		Reminder after = ((next != null && next.due <= retryAt) ? next : at(retryAt, this.planned, this.failures + 1))
			.withError(StringUtils.truncate(error, MAX_ERROR_LENGTH));
		return (next == null && after.failures >= MAX_ATTEMPTS) ? after.toDeadLetter() : after;
	}

	/**
	 * Return the reminder to keep after this occurrence has been skipped, if any. A later
	 * occurrence that is overdue, but not too late, is kept. A failure stays visible.
	 */
	public @Nullable Reminder afterSkip(HubScheduler time) {
		long lookBack = this.maxLateness + 1;
		Reminder next = next(time, (this.period > 0) ? Math.min(lookBack, this.period) : lookBack);
		if (next != null) {
			return next.withError(error());
		}
		return (error() != null) ? toDeadLetter() : null;
	}

	/**
	 * Return a copy that is due now and has all its attempts.
	 */
	public Reminder redrive(HubScheduler time) {
		long now = time.sharedTimeMillis();
		Reminder next = (this.planned > now) ? this : next(time);
		return at(now, (next != null && isRepeating()) ? next.planned : now, 0);
	}

	/**
	 * Return a copy that never fires. The copy has no schedule, so that a starting
	 * instance can set the reminder anew.
	 */
	private Reminder toDeadLetter() {
		return new Reminder(NEVER, 0, null, null, -1, this.messageClass, this.message, -1, this.planned, this.failures,
				this.context);
	}

	/**
	 * Return whether this reminder will fire, which a dead letter does not.
	 */
	public boolean isScheduled() {
		return this.due != NEVER;
	}

	boolean isRepeating() {
		return this.period > 0 || this.cron != null;
	}

	boolean hasSameMessage(Reminder other) {
		return Objects.equals(this.messageClass, other.messageClass) && Arrays.equals(this.message, other.message);
	}

	/**
	 * Return why the last attempt failed, or {@code null} if it did not.
	 */
	public @Nullable String error() {
		return this.context.get(ERROR);
	}

	private Reminder withError(@Nullable String error) {
		if (Objects.equals(error, error())) {
			return this;
		}
		Map<String, String> changed = new TreeMap<>(this.context);
		changed.compute(ERROR, (key, before) -> error);
		return withContext(changed);
	}

	private Reminder at(long due, long planned, int failures) {
		return new Reminder(due, this.period, this.cron, this.zone, this.maxLateness, this.messageClass, this.message,
				this.delay, planned, failures, this.context)
			.withError(null);
	}

	/**
	 * Return a copy whose message has another encoding.
	 */
	public Reminder withMessage(ReminderMessage message) {
		return new Reminder(this.due, this.period, this.cron, this.zone, this.maxLateness, message.type(),
				message.bytes(), this.delay, this.planned, this.failures, this.context);
	}

	/**
	 * Return a copy with the context values that are propagated with its message.
	 */
	public Reminder withContext(Map<String, String> context) {
		return new Reminder(this.due, this.period, this.cron, this.zone, this.maxLateness, this.messageClass,
				this.message, this.delay, this.planned, this.failures, context);
	}

	/**
	 * Return whether the reminder is overdue by more than {@code maxLateness}.
	 */
	public boolean isToBeSkipped(long now) {
		return this.maxLateness >= 0 && now - this.planned > this.maxLateness;
	}

	void writeTo(WireWriter writer) {
		writer.writeLong(this.due).writeLong(this.period).writeOptionalString(this.cron);
		writer.writeOptionalString(this.zone).writeLong(this.maxLateness).writeOptionalString(this.messageClass);
		writer.writeBytes(this.message);
	}

	static Reminder readFrom(WireReader reader) {
		return new Reminder(reader.readLong(), reader.readLong(), reader.readOptionalString(),
				reader.readOptionalString(), reader.readLong(), reader.readOptionalString(), reader.readBytes());
	}

	/**
	 * Write the fields that were added after the first version of the format. They are
	 * written after the basic fields of all reminders of the process.
	 */
	void writeExtension(WireWriter writer) {
		writer.writeLong(this.delay).writeLong(this.planned).writeInt(this.failures);
	}

	Reminder readExtension(WireReader reader) {
		return new Reminder(this.due, this.period, this.cron, this.zone, this.maxLateness, this.messageClass,
				this.message, reader.readLong(), reader.readLong(), reader.readInt(), this.context);
	}

}
