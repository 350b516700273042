/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.time;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;

import org.jspecify.annotations.Nullable;

/**
 * The clock and scheduler of the engine. The engine uses no other source of time, so that
 * tests can simulate it.
 *
 * @since 0.1.0
 */
public interface HubScheduler {

	/**
	 * Return the current value of a monotonic clock. Only the difference between two
	 * values is meaningful.
	 * @return the time in nanoseconds
	 */
	long nanoTime();

	/**
	 * Return a compact 32-bit timestamp, for objects that exist in large numbers.
	 * @return the monotonic time in microseconds, which wraps around after about an hour
	 */
	default int stamp() {
		return (int) (nanoTime() / 1000);
	}

	/**
	 * Return the time that has passed since a timestamp was taken.
	 * @param stamp a result of {@link #stamp()} that is less than an hour old
	 * @return the time in nanoseconds
	 */
	default long nanosSince(int stamp) {
		return Integer.toUnsignedLong(stamp() - stamp) * 1000;
	}

	/**
	 * Return the wall-clock time. It is roughly the same on all nodes, but can jump when
	 * the clock is adjusted.
	 * @return the milliseconds since the epoch
	 */
	default long currentTimeMillis() {
		return System.currentTimeMillis();
	}

	/**
	 * Return the time by which the due times of messages and reminders are computed and
	 * compared. A hub overrides this method to follow the clock of its database.
	 * @return the milliseconds since the epoch
	 */
	default long sharedTimeMillis() {
		return currentTimeMillis();
	}

	/**
	 * Return whether a test controls the time. The hub then ignores the clock of its
	 * database, and retries messages without jitter.
	 * @return whether the time is manual
	 */
	default boolean isManual() {
		return false;
	}

	/**
	 * Return the next time that matches a cron expression.
	 * @param cron the expression, with six fields
	 * @param zone the time zone in which the expression is evaluated
	 * @param after the exclusive lower bound for the result
	 * @return the time, or {@code null} if there is none
	 * @throws IllegalArgumentException if the expression is not valid
	 * @throws UnsupportedOperationException if this scheduler does not support cron
	 * expressions
	 */
	default @Nullable Instant next(String cron, ZoneId zone, Instant after) {
		throw new UnsupportedOperationException("This scheduler does not support cron expressions");
	}

	/**
	 * Run a short task after a delay, on a thread of the scheduler. Work that may block
	 * or run user code must be handed over to an executor.
	 * @param delay the time from now
	 * @param task the task to run
	 * @return a handle to cancel the task
	 */
	Cancellable schedule(Duration delay, Runnable task);

	/**
	 * Schedule a task that waits for a time on the wall clock. Because that clock can be
	 * adjusted, the task runs after ten minutes at the latest, and must check the clock
	 * again. A scheduler whose wall clock is never adjusted can wait for the whole delay.
	 * @param delay the time from now
	 * @param task the task to run
	 * @return a handle to cancel the task
	 */
	default Cancellable scheduleByWallClock(Duration delay, Runnable task) {
		Duration limit = Duration.ofMinutes(10);
		return schedule((delay.compareTo(limit) < 0) ? delay : limit, task);
	}

	/**
	 * Return the scheduler for heartbeats and polls, which recur even if the hub has
	 * nothing to do. A test may skip such idle time. The monotonic clock of the returned
	 * scheduler then stands still, so code that checks the age of a heartbeat must use
	 * that clock.
	 * @return the scheduler, by default this one
	 */
	default HubScheduler housekeeping() {
		return this;
	}

	/**
	 * A handle to a scheduled task.
	 */
	@FunctionalInterface
	interface Cancellable {

		/**
		 * Cancel the task if it has not run yet.
		 */
		void cancel();

	}

}
