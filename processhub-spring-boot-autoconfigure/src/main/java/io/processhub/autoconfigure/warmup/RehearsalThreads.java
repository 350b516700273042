/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.warmup;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.processhub.time.HubScheduler;
import io.processhub.time.HubScheduler.Cancellable;
import io.processhub.work.WorkerThreads;

/**
 * The threads and the clock of a {@link Rehearsal}. The clock stands still, and only the
 * short timers of retries fire. The hub therefore has no timeouts, periodic tasks or log
 * summaries, however busy the machine is, and it ends when these threads are closed.
 */
final class RehearsalThreads implements HubScheduler, AutoCloseable {

	private static final Duration LONGEST_TIMER = Duration.ofMillis(500);

	private static final String PREFIX = "processhub-warm-up-";

	private final ScheduledThreadPoolExecutor background = new ScheduledThreadPoolExecutor(1,
			WorkerThreads.platform(PREFIX), new ThreadPoolExecutor.DiscardPolicy());

	private final ThreadPoolExecutor workers = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS,
			new LinkedBlockingQueue<>(), WorkerThreads.platform(PREFIX + "worker-"),
			new ThreadPoolExecutor.DiscardPolicy());

	Executor background() {
		return this.background;
	}

	Executor workers() {
		return this.workers;
	}

	@Override
	public long nanoTime() {
		return 0;
	}

	@Override
	public long currentTimeMillis() {
		return 0;
	}

	@Override
	public Cancellable schedule(Duration delay, Runnable task) {
		Future<?> timer = (delay.compareTo(LONGEST_TIMER) <= 0)
				? this.background.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS) : new CompletableFuture<>();
		return () -> timer.cancel(false);
	}

	@Override
	public void close() {
		this.background.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
		this.background.shutdown();
		this.workers.shutdown();
	}

}
