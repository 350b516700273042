/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.context.CronTimes;
import io.processhub.test.TimerQueue.Task;
import io.processhub.time.Durations;
import io.processhub.time.HubScheduler;
import io.processhub.time.HubScheduler.Cancellable;

/**
 * A source of time for hubs under test that stands still until the test advances it. It
 * controls timers, the backoff before restarts, the window in which restarts are counted,
 * and the timeouts of calls, starts and stops. Thread-safe.
 * <p>
 * While the hubs of an application start or stop, this time advances automatically at the
 * speed of the system clock.
 * <p>
 * The time also advances automatically while the test is blocked on a reply, or on the
 * opening of a stream, that cannot arrive unless time passes. If a handler hangs, time
 * starts to advance after ten seconds. If a reminder of a passivated process is due,
 * {@code advance} may go beyond the requested time by about one second, until the process
 * has been activated.
 *
 * @since 0.1.0
 */
public final class ManualTime implements HubScheduler, AutoCloseable {

	private static final Log logger = LogFactory.getLog(ManualTime.class);

	private static final Duration STEP = Duration.ofMillis(20);

	private static final int MAX_STEPS = 60;

	private final Object advancing = new Object();

	private final TimerQueue tasks = new TimerQueue();

	private final HubScheduler housekeeping = new Housekeeping();

	private final Instant origin;

	private final Runnable settle;

	private long nowNanos;

	private @Nullable AutoAdvancer flow;

	private volatile BooleanSupplier overdueCheck = () -> false;

	private volatile IdleTime idleTime = IdleTime.NONE;

	/**
	 * Create an instance that advances without waiting for the effects of the tasks that
	 * it runs.
	 */
	public ManualTime() {
		this(() -> {
		});
	}

	/**
	 * Create an instance that waits for the effects of the tasks that it runs.
	 * @param settle waits until the tasks that were due have had their effect; run before
	 * time advances, and after each task
	 */
	public ManualTime(Runnable settle) {
		this(Instant.now(), settle);
	}

	/**
	 * Create an instance that starts at the given instant instead of the system time, for
	 * a test whose result depends on the date or the time of day.
	 * @param start the initial instant of the {@link #clock() clock}
	 */
	public ManualTime(Instant start) {
		this(start, () -> {
		});
	}

	/**
	 * Create an instance that starts at the given instant and waits for the effects of
	 * tasks.
	 * @param start the initial instant of the {@link #clock() clock}
	 * @param settle waits until the tasks that were due have had their effect; run before
	 * time advances, and after each task
	 */
	public ManualTime(Instant start, Runnable settle) {
		Assert.notNull(start, "'start' must not be null");
		Assert.notNull(settle, "'settle' must not be null");
		this.origin = start;
		this.settle = settle;
	}

	/**
	 * Advance the time. Tasks that become due run in order, each at its scheduled time,
	 * and their effects complete before time advances further. When this method returns,
	 * timer messages have been handled and due restarts have taken place. If a reminder
	 * of a passivated process is due, time advances by up to about one more second, until
	 * the process has been activated. Periods in which the hubs have nothing to do are
	 * skipped, so the cost depends on the number of timers and reminders that fire rather
	 * than on the duration.
	 * @param duration the amount of time, which must not be negative
	 * @throws IllegalStateException if the hubs are still busy after ten seconds, for
	 * example because a handler hangs, or if time is currently advancing automatically
	 */
	public void advance(Duration duration) {
		synchronized (this.advancing) {
			advance(duration, this.settle, this.idleTime);
			for (int i = 0; i < MAX_STEPS && this.overdueCheck.getAsBoolean(); i++) {
				advance(STEP, this.settle);
			}
		}
	}

	/**
	 * Run the tasks that are due now, unless time is advancing automatically.
	 */
	void runDue() {
		synchronized (this.advancing) {
			if (!isAutoAdvancing()) {
				advanceWithoutWaiting(Duration.ZERO);
			}
		}
	}

	/**
	 * Set the checks for work that the hubs discover only by polling.
	 * @param overdue while this check returns {@code true}, {@link #advance(Duration)}
	 * keeps advancing in small steps, up to a limit, so that the next poll takes place
	 * @param within tests whether there may be work within a duration, which is then not
	 * skipped
	 */
	void setWorkChecks(BooleanSupplier overdue, Predicate<Duration> within) {
		this.overdueCheck = overdue;
		this.idleTime = new IdleTime(within);
	}

	/**
	 * Advance the time without waiting for work in progress, for example to let a hanging
	 * handler run into a timeout. Tasks that become due run in order.
	 * @param duration the amount of time, which must not be negative
	 */
	public void advanceWithoutWaiting(Duration duration) {
		advance(duration, () -> {
		});
	}

	/**
	 * Advance the time, using the given action to wait for the effects of tasks.
	 * @param duration the amount of time, which must not be negative
	 * @param settle run before time advances, and after each task that was due
	 */
	public void advance(Duration duration, Runnable settle) {
		advance(duration, settle, IdleTime.NONE);
	}

	private void advance(Duration duration, Runnable settle, IdleTime idle) {
		Assert.notNull(duration, "'duration' must not be null");
		Assert.isTrue(!duration.isNegative(), "'duration' must not be negative");
		synchronized (this.advancing) {
			Assert.state(!isAutoAdvancing(), "Time cannot be advanced while hubs start or stop");
			settle.run();
			long until = nanoTime() + duration.toNanos();
			long settledAt = nanoTime() + IdleTime.SETTLING_NANOS;
			for (Task task = next(until); task != null; task = next(until)) {
				task.action().run();
				settle.run();
				boolean settled = task.housekeeping() && nanoTime() >= settledAt;
				if (settled) {
					skipIdle(idle.nanos(until - IdleTime.FINAL_NANOS - nanoTime()));
				}
				if (settled || !task.housekeeping()) {
					settledAt = nanoTime() + IdleTime.SETTLING_NANOS;
				}
			}
			reach(until);
		}
	}

	/**
	 * Skip time without housekeeping, but not beyond the next regular task.
	 */
	private synchronized void skipIdle(long nanos) {
		long skipped = Math.max(0, Math.min(nanos, this.tasks.firstRegularDueNanos() - this.nowNanos));
		this.nowNanos += skipped;
		this.tasks.postponeHousekeeping(skipped);
	}

	/**
	 * Jump forward in time without running any tasks, as if the machine had been
	 * suspended. Tasks that became due run late, the next time that time advances.
	 * @param duration the amount of time, which must not be negative
	 */
	public synchronized void skip(Duration duration) {
		Assert.notNull(duration, "'duration' must not be null");
		Assert.isTrue(!duration.isNegative(), "'duration' must not be negative");
		this.nowNanos += duration.toNanos();
	}

	/**
	 * Return a clock that follows this manual time, for use in application code. The
	 * clock starts at the system time, unless the test has specified a start time.
	 * @return the clock, in UTC
	 */
	public Clock clock() {
		InstantSource source = () -> this.origin.plusNanos(nanoTime());
		return source.withZone(ZoneOffset.UTC);
	}

	@Override
	public synchronized long nanoTime() {
		return (this.flow != null) ? this.flow.nanoTime() : this.nowNanos;
	}

	@Override
	public long currentTimeMillis() {
		return this.origin.plusNanos(nanoTime()).toEpochMilli();
	}

	@Override
	public boolean isManual() {
		return true;
	}

	@Override
	public @Nullable Instant next(String cron, ZoneId zone, Instant after) {
		return CronTimes.next(cron, zone, after);
	}

	@Override
	public Cancellable schedule(Duration delay, Runnable task) {
		return schedule(delay, false, task);
	}

	@Override
	public Cancellable scheduleByWallClock(Duration delay, Runnable task) {
		return schedule(delay, task);
	}

	@Override
	public HubScheduler housekeeping() {
		return this.housekeeping;
	}

	private synchronized Cancellable schedule(Duration delay, boolean housekeeping, Runnable task) {
		Task scheduled = this.tasks.add(nanoTime() + Math.max(0, Durations.bounded(delay).toNanos()), housekeeping,
				task);
		notifyAll();
		return () -> cancel(scheduled);
	}

	private synchronized void cancel(Task task) {
		this.tasks.remove(task);
	}

	/**
	 * Return the number of scheduled tasks that have not run yet.
	 * @return the number of tasks
	 */
	public synchronized int pending() {
		return this.tasks.size();
	}

	private synchronized @Nullable Task next(long untilNanos) {
		Task task = this.tasks.first();
		if (task == null || this.tasks.dueNanos(task) - untilNanos > 0) {
			return null;
		}
		this.tasks.remove(task);
		reach(this.tasks.dueNanos(task));
		return task;
	}

	private synchronized void reach(long nanos) {
		this.nowNanos = Math.max(this.nowNanos, nanos);
	}

	/**
	 * Start advancing automatically, at the speed of the system clock.
	 */
	synchronized void startAutoAdvance() {
		if (this.flow == null) {
			this.flow = new AutoAdvancer(this.nowNanos);
			Thread thread = new Thread(this.flow, "processhub-test-time");
			thread.setDaemon(true);
			thread.start();
		}
	}

	/**
	 * Add to the time while it advances automatically.
	 */
	synchronized void fastForward(Duration duration) {
		if (this.flow != null) {
			this.flow.offset += duration.toNanos();
			notifyAll();
		}
	}

	synchronized boolean isAutoAdvancing() {
		return this.flow != null;
	}

	/**
	 * Stop advancing automatically.
	 */
	synchronized void stopAutoAdvance() {
		this.nowNanos = nanoTime();
		this.flow = null;
		notifyAll();
	}

	@Override
	public void close() {
		stopAutoAdvance();
	}

	private synchronized @Nullable Task awaitNext(AutoAdvancer current) throws InterruptedException {
		while (this.flow == current) {
			long now = current.nanoTime();
			Task task = next(now);
			if (task != null) {
				return task;
			}
			Task first = this.tasks.first();
			wait((first != null) ? Math.max(1, Duration.ofNanos(this.tasks.dueNanos(first) - now).toMillis()) : 0);
		}
		return null;
	}

	/**
	 * The view for heartbeats and polls, whose monotonic clock excludes idle time that
	 * has been skipped.
	 */
	private final class Housekeeping implements HubScheduler {

		@Override
		public long nanoTime() {
			synchronized (ManualTime.this) {
				return ManualTime.this.nanoTime() - ManualTime.this.tasks.postponedNanos();
			}
		}

		@Override
		public long currentTimeMillis() {
			return ManualTime.this.currentTimeMillis();
		}

		@Override
		public Cancellable schedule(Duration delay, Runnable task) {
			return ManualTime.this.schedule(delay, true, task);
		}

	}

	/**
	 * Runs the due tasks on a background thread while time advances automatically.
	 */
	private final class AutoAdvancer implements Runnable {

		private long offset;

		AutoAdvancer(long nowNanos) {
			this.offset = nowNanos - System.nanoTime();
		}

		long nanoTime() {
			return System.nanoTime() + this.offset;
		}

		@Override
		public void run() {
			try {
				for (Task task = awaitNext(this); task != null; task = awaitNext(this)) {
					run(task);
				}
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}

		private static void run(Task task) {
			try {
				task.action().run();
			}
			catch (RuntimeException | Error ex) {
				logger.warn("A scheduled task of a hub failed", ex);
			}
		}

	}

}
