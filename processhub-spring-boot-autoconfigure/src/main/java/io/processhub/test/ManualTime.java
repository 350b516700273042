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
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.context.CronTimes;
import io.processhub.time.Durations;
import io.processhub.time.HubScheduler;

/**
 * The time of hubs under test, which stands still until the test advances it. It applies
 * to timers, pauses before restarts, the window that restarts are counted over, and the
 * timeouts of calls, starts and stops. Thread-safe.
 * <p>
 * While the hubs of an application start and stop, it runs by itself, as fast as the time
 * of the system.
 * <p>
 * It also does so while the test waits for an answer that needs time. If a handler hangs,
 * time begins to run after ten seconds. If a reminder is due whose process sleeps,
 * {@code advance} goes on until it is awake, for about a second at most.
 *
 * @since 0.1.0
 */
public final class ManualTime implements HubScheduler, AutoCloseable {

	private static final Log logger = LogFactory.getLog(ManualTime.class);

	private static final Duration STEP = Duration.ofMillis(20);

	private static final int MAX_STEPS = 60;

	private final Object advancing = new Object();

	private final PriorityQueue<Task> tasks = new PriorityQueue<>(
			Comparator.comparingLong(Task::dueNanos).thenComparingLong(Task::number));

	private final Instant origin;

	private final Runnable settle;

	private long nowNanos;

	private long number;

	private @Nullable Flow flow;

	private volatile BooleanSupplier late = () -> false;

	/**
	 * Create a time that goes on without looking at what becomes of what is due.
	 */
	public ManualTime() {
		this(() -> {
		});
	}

	/**
	 * Create a time that waits.
	 * @param settle waits until what was due has had its effect; run before time goes on,
	 * and after each task
	 */
	public ManualTime(Runnable settle) {
		this(Instant.now(), settle);
	}

	/**
	 * Create a time that starts at the given instant instead of the system time, for a
	 * test whose result depends on the date or the time of day.
	 * @param start the instant that the {@link #clock() clock} shows first
	 */
	public ManualTime(Instant start) {
		this(start, () -> {
		});
	}

	/**
	 * Create a time that starts at the given instant and waits for the effects of tasks.
	 * @param start the instant that the {@link #clock() clock} shows first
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
	 * Let time pass. What is due meanwhile happens one after the other, each at its time,
	 * and time goes on only once all of its effects are complete: when this returns,
	 * messages of timers have been handled, and processes restarted. If a reminder is due
	 * whose process sleeps, time goes on until it is awake, for a second at most.
	 * @param duration the time, not negative
	 * @throws IllegalStateException if something does not end within ten seconds, such as
	 * a handler that hangs, or if time runs by itself
	 */
	public void advance(Duration duration) {
		synchronized (this.advancing) {
			advance(duration, this.settle);
			for (int i = 0; i < MAX_STEPS && this.late.getAsBoolean(); i++) {
				advance(STEP, this.settle);
			}
		}
	}

	/**
	 * Let happen what is due at this moment, unless time runs by itself.
	 */
	void runDue() {
		synchronized (this.advancing) {
			if (!isFlowing()) {
				advanceWithoutWaiting(Duration.ZERO);
			}
		}
	}

	/**
	 * Set what tells whether something is late that hubs look after at intervals.
	 */
	void lateWhile(BooleanSupplier late) {
		this.late = late;
	}

	/**
	 * Let time pass without waiting for what is under way, such as a handler that hangs
	 * and is to reach a timeout. What is due happens one after the other.
	 * @param duration the time, not negative
	 */
	public void advanceWithoutWaiting(Duration duration) {
		advance(duration, () -> {
		});
	}

	/**
	 * Let time pass.
	 * @param duration the time, not negative
	 * @param settle run before time goes on, and after each task that was due
	 */
	public void advance(Duration duration, Runnable settle) {
		Assert.notNull(duration, "'duration' must not be null");
		Assert.isTrue(!duration.isNegative(), "'duration' must not be negative");
		synchronized (this.advancing) {
			Assert.state(!isFlowing(), "Time cannot be advanced while hubs start or stop");
			settle.run();
			long until = nanoTime() + duration.toNanos();
			for (Task task = next(until); task != null; task = next(until)) {
				task.action().run();
				settle.run();
			}
			reach(until);
		}
	}

	/**
	 * Let time pass in which nothing happens, as while a machine is suspended. What was
	 * due meanwhile is late, and happens when time goes on.
	 * @param duration the time, not negative
	 */
	public synchronized void skip(Duration duration) {
		Assert.notNull(duration, "'duration' must not be null");
		Assert.isTrue(!duration.isNegative(), "'duration' must not be negative");
		this.nowNanos += duration.toNanos();
	}

	/**
	 * Return a clock that shows this time, for the code of the application. It starts at
	 * the system time, unless the test has specified a start.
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
	public @Nullable Instant next(String cron, ZoneId zone, Instant after) {
		return CronTimes.next(cron, zone, after);
	}

	@Override
	public synchronized Cancellable schedule(Duration delay, Runnable task) {
		Task scheduled = new Task(nanoTime() + Math.max(0, Durations.bounded(delay).toNanos()), this.number++, task);
		this.tasks.add(scheduled);
		notifyAll();
		return () -> cancel(scheduled);
	}

	private synchronized void cancel(Task task) {
		this.tasks.remove(task);
	}

	/**
	 * Return how many tasks are still to run.
	 * @return the number
	 */
	public synchronized int pending() {
		return this.tasks.size();
	}

	private synchronized @Nullable Task next(long untilNanos) {
		Task task = this.tasks.peek();
		if (task == null || task.dueNanos() - untilNanos > 0) {
			return null;
		}
		this.tasks.remove();
		this.nowNanos = Math.max(this.nowNanos, task.dueNanos());
		return task;
	}

	private synchronized void reach(long nanos) {
		this.nowNanos = Math.max(this.nowNanos, nanos);
	}

	/**
	 * Go on as fast as the time of the system.
	 */
	synchronized void flow() {
		if (this.flow == null) {
			this.flow = new Flow(this.nowNanos);
			Thread thread = new Thread(this.flow, "processhub-test-time");
			thread.setDaemon(true);
			thread.start();
		}
	}

	synchronized boolean isFlowing() {
		return this.flow != null;
	}

	/**
	 * Stand still.
	 */
	synchronized void halt() {
		this.nowNanos = nanoTime();
		this.flow = null;
		notifyAll();
	}

	@Override
	public void close() {
		halt();
	}

	private synchronized @Nullable Task awaitNext(Flow current) throws InterruptedException {
		while (this.flow == current) {
			long now = current.nanoTime();
			Task task = next(now);
			if (task != null) {
				return task;
			}
			Task first = this.tasks.peek();
			wait((first != null) ? Math.max(1, Duration.ofNanos(first.dueNanos() - now).toMillis()) : 0);
		}
		return null;
	}

	/**
	 * Something that is to happen later.
	 */
	private record Task(long dueNanos, long number, Runnable action) {

	}

	/**
	 * Lets time go on.
	 */
	private final class Flow implements Runnable {

		private final long offset;

		Flow(long nowNanos) {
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
