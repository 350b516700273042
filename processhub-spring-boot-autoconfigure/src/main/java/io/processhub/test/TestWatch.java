/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.time.Duration;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.work.WorkerFuture;

/**
 * Advances manual time at the speed of the system clock while the test thread is blocked
 * on a reply that cannot arrive unless time passes. Without this, the test would wait
 * forever.
 */
final class TestWatch {

	private static final Log logger = LogFactory.getLog(TestWatch.class);

	private static final Duration STEP = Duration.ofMillis(10);

	private final ManualTime time;

	private final TaskTracker work;

	private final long hangTimeoutNanos;

	/**
	 * The thread that watches the current test.
	 */
	private volatile @Nullable Thread watch;

	/**
	 * Create a new {@code TestWatch}.
	 * @param hangTimeout how long to wait for a busy handler before assuming that it
	 * hangs and advancing the time
	 */
	TestWatch(ManualTime time, TaskTracker work, Duration hangTimeout) {
		this.time = time;
		this.work = work;
		this.hangTimeoutNanos = hangTimeout.toNanos();
	}

	/**
	 * Start watching the test that runs on the calling thread.
	 */
	void begin() {
		Thread test = Thread.currentThread();
		Thread watch = new Thread(() -> watch(test), "processhub-test-watch");
		watch.setDaemon(true);
		this.watch = watch;
		watch.start();
	}

	void end() {
		this.watch = null;
	}

	private void watch(Thread test) {
		long busyUntil = 0;
		boolean before = false;
		while (this.watch == Thread.currentThread()) {
			pause();
			boolean waiting = isWaiting(test);
			if (!waiting || !before) {
				busyUntil = System.nanoTime() + this.hangTimeoutNanos;
			}
			else if (!this.time.isAutoAdvancing()
					&& (this.work.isStuck(TestWatch::isWaiting) || busyUntil - System.nanoTime() <= 0)) {
				advanceTime();
			}
			before = waiting;
		}
	}

	private static void pause() {
		try {
			Thread.sleep(STEP.toMillis());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void advanceTime() {
		try {
			this.time.advanceWithoutWaiting(STEP);
		}
		catch (RuntimeException | Error ex) {
			logger.warn("A scheduled task of a hub failed", ex);
		}
	}

	/**
	 * Return whether a thread is blocked on a reply from a hub.
	 */
	private static boolean isWaiting(Thread thread) {
		return (thread.getState() == Thread.State.WAITING || thread.getState() == Thread.State.TIMED_WAITING)
				&& TaskTracker.topFrame(thread)
					.filter((frame) -> frame.getClassName().startsWith(WorkerFuture.class.getPackageName()))
					.isPresent();
	}

}
