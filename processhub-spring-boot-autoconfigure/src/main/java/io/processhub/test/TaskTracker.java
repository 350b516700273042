/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.processhub.time.HubScheduler;

/**
 * Tracks the tasks that are queued or running on the threads of the hubs. Thread-safe.
 */
final class TaskTracker {

	private final Set<Thread> threads = new HashSet<>();

	private int pendingTasks;

	/**
	 * Wrap an executor so that its tasks are tracked from submission to completion.
	 */
	Executor track(Executor executor) {
		return (task) -> {
			begin();
			try {
				executor.execute(() -> run(task));
			}
			catch (RuntimeException | Error ex) {
				end();
				throw ex;
			}
		};
	}

	/**
	 * Wrap a scheduler so that its tasks are tracked only while they run.
	 */
	HubScheduler track(HubScheduler scheduler) {
		return new HubScheduler() {

			@Override
			public long nanoTime() {
				return scheduler.nanoTime();
			}

			@Override
			public long currentTimeMillis() {
				return scheduler.currentTimeMillis();
			}

			@Override
			public boolean isManual() {
				return scheduler.isManual();
			}

			@Override
			public @Nullable Instant next(String cron, ZoneId zone, Instant after) {
				return scheduler.next(cron, zone, after);
			}

			@Override
			public Cancellable schedule(Duration delay, Runnable task) {
				return scheduler.schedule(delay, tracked(task));
			}

			@Override
			public Cancellable scheduleByWallClock(Duration delay, Runnable task) {
				return scheduler.scheduleByWallClock(delay, tracked(task));
			}

			@Override
			public HubScheduler housekeeping() {
				return track(scheduler.housekeeping());
			}

		};
	}

	private Runnable tracked(Runnable task) {
		return () -> {
			begin();
			run(task);
		};
	}

	private void run(Runnable task) {
		Thread thread = Thread.currentThread();
		boolean outer;
		synchronized (this) {
			outer = this.threads.add(thread);
		}
		try {
			task.run();
		}
		finally {
			synchronized (this) {
				if (outer) {
					this.threads.remove(thread);
				}
			}
			end();
		}
	}

	private synchronized void begin() {
		this.pendingTasks++;
	}

	private synchronized void end() {
		this.pendingTasks--;
		if (this.pendingTasks == 0) {
			notifyAll();
		}
	}

	/**
	 * Wait until no task is queued or running.
	 * @return {@code false} if the timeout elapsed first
	 */
	synchronized boolean await(Duration timeout) {
		long until = System.nanoTime() + timeout.toNanos();
		try {
			while (this.pendingTasks > 0) {
				long left = until - System.nanoTime();
				if (left <= 0) {
					return false;
				}
				TimeUnit.NANOSECONDS.timedWait(this, left);
			}
			return true;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("Interrupted while waiting for the hubs", ex);
		}
	}

	/**
	 * Return whether no progress is possible, because there are no tasks or all of them
	 * are blocked.
	 * @param waiting tests whether a thread is blocked
	 */
	boolean isStuck(Predicate<Thread> waiting) {
		List<Thread> running;
		synchronized (this) {
			if (this.pendingTasks != this.threads.size()) {
				return false;
			}
			running = new ArrayList<>(this.threads);
		}
		return running.stream().allMatch(waiting);
	}

	/**
	 * Describe the pending tasks for an error message.
	 */
	String describe() {
		List<Thread> running;
		int count;
		synchronized (this) {
			running = new ArrayList<>(this.threads);
			count = this.pendingTasks;
		}
		List<String> places = running.stream().map(TaskTracker::location).sorted().toList();
		return count + " tasks are under way" + (places.isEmpty() ? "" : ", " + String.join(", ", places));
	}

	private static String location(Thread thread) {
		return topFrame(thread).map((frame) -> "one at " + frame).orElse("one on thread " + thread.getName());
	}

	/**
	 * Return the innermost stack frame of a thread that is outside of the JDK.
	 */
	static Optional<StackTraceElement> topFrame(Thread thread) {
		return Arrays.stream(thread.getStackTrace())
			.filter((frame) -> !frame.getClassName().matches("(java|jdk|sun)\\..*"))
			.findFirst();
	}

}
