/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.engine.HubEngine;
import io.processhub.work.ReplyFuture;
import io.processhub.work.WorkerFuture;

/**
 * Advances manual time at the speed of the system clock while the test thread is blocked
 * on a reply or a stream that cannot arrive unless time passes. Without this, the test
 * would wait forever.
 */
final class TestWatch {

	private static final Log logger = LogFactory.getLog(TestWatch.class);

	private static final Duration STEP = Duration.ofMillis(10);

	private static final List<String> REACTIVE_PACKAGES = List.of("reactor.", "kotlinx.coroutines.");

	private final ManualTime time;

	private final TaskTracker work;

	private final long hangTimeoutNanos;

	private volatile Supplier<List<HubEngine>> engines = List::of;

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

	void setEngines(Supplier<List<HubEngine>> engines) {
		this.engines = engines;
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
			Object awaited = LockSupport.getBlocker(test);
			boolean waiting = isWaiting(test) || isWaitingForStream(test);
			if (!waiting || !before) {
				busyUntil = System.nanoTime() + this.hangTimeoutNanos;
			}
			else if (!this.time.isAutoAdvancing()
					&& (this.work.isStuck(this::isWaiting) || busyUntil - System.nanoTime() <= 0)
					&& isStillBlocked(awaited)) {
				advanceTime();
			}
			before = waiting;
		}
	}

	/**
	 * Return whether the test still waits for the same reply. The hubs may have become
	 * idle only because they have just sent that reply.
	 */
	private static boolean isStillBlocked(@Nullable Object awaited) {
		return !(awaited instanceof ReplyFuture<?> reply && reply.hasReply());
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
	 * Return whether a thread is blocked on a reply from a hub, either on its future or
	 * on a {@code Mono} or a coroutine.
	 */
	private boolean isWaiting(Thread thread) {
		String blocker = blocker(thread);
		return blocker != null && (blocker.startsWith(WorkerFuture.class.getPackageName() + ".")
				|| (REACTIVE_PACKAGES.stream().anyMatch(blocker::startsWith) && anyEngine(HubEngine::hasPendingCalls)));
	}

	/**
	 * Return whether the test may be blocked on a stream that has not been opened yet. A
	 * subscriber can signal the test in any way, so every wait counts, except those of
	 * the methods that control the time themselves.
	 */
	private boolean isWaitingForStream(Thread test) {
		String blocker = anyEngine(HubEngine::hasPendingSubscriptions) ? blocker(test) : null;
		return blocker != null && !blocker.equals(TaskTracker.class.getName())
				&& !blocker.equals(ProcessHubTester.class.getName());
	}

	private boolean anyEngine(Predicate<HubEngine> condition) {
		return this.engines.get().stream().anyMatch(condition);
	}

	/**
	 * Return the name of the class in which a thread waits, or {@code null} if the thread
	 * is not waiting.
	 */
	private static @Nullable String blocker(Thread thread) {
		Thread.State state = thread.getState();
		return (state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING)
				? TaskTracker.topFrame(thread).map(StackTraceElement::getClassName).orElse(null) : null;
	}

}
