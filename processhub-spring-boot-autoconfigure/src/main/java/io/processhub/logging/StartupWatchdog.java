/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.logging;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

/**
 * Periodically logs what a blocking step of the startup is waiting for. The logging ends
 * when the watchdog is closed.
 */
public final class StartupWatchdog implements AutoCloseable {

	/**
	 * The delay before a slow startup step is first logged, and the interval between
	 * further reports.
	 */
	public static final Duration INTERVAL = Duration.ofSeconds(30);

	/**
	 * The time after which a step of the startup fails. It is generous, because a step
	 * may have to create an index, or to load all processes of a large hub.
	 */
	public static final Duration TIMEOUT = Duration.ofMinutes(10);

	private static final Log logger = LogFactory.getLog(StartupWatchdog.class);

	private final Thread starter;

	private final CountDownLatch closed = new CountDownLatch(1);

	private volatile @Nullable String lastReported;

	private StartupWatchdog(Thread starter) {
		this.starter = starter;
	}

	/**
	 * Watch the step that the calling thread is about to run.
	 * @param interval the time until the first report, and between two reports
	 * @param awaited describes what the step is waiting for; called on another thread
	 * @return the watchdog, to be closed when the step has ended
	 */
	public static StartupWatchdog watch(Duration interval, Supplier<String> awaited) {
		return watch(Thread.currentThread(), interval, awaited);
	}

	static StartupWatchdog watch(Thread starter, Duration interval, Supplier<String> awaited) {
		StartupWatchdog watchdog = new StartupWatchdog(starter);
		Thread thread = new Thread(() -> watchdog.report(interval, awaited), "processhub-startup-watchdog");
		thread.setDaemon(true);
		thread.start();
		return watchdog;
	}

	/**
	 * Run a startup step on another thread and wait for it, logging a warning every
	 * {@link #INTERVAL} until it has ended. The step must not look up beans, because the
	 * caller may hold the lock of the bean factory.
	 * @param <T> the type of the result
	 * @param awaited what the step is waiting for
	 * @param step the step
	 * @return the result of the step
	 * @throws IllegalStateException if the step has not ended after {@link #TIMEOUT}
	 */
	public static <T> T call(String awaited, Supplier<T> step) {
		return new StartupCall<>(awaited, step).call(INTERVAL, TIMEOUT);
	}

	/**
	 * Run a startup step like {@link #call}, but wait for as long as it takes.
	 * @param awaited what the step is waiting for
	 * @param step the step
	 */
	public static void runWithoutTimeout(String awaited, Runnable step) {
		new StartupCall<>(awaited, () -> {
			step.run();
			return true;
		}).call(INTERVAL, Duration.ofNanos(Long.MAX_VALUE));
	}

	private void report(Duration interval, Supplier<String> awaited) {
		long start = System.nanoTime();
		try {
			while (!this.closed.await(interval.toNanos(), TimeUnit.NANOSECONDS)) {
				String description = awaited.get();
				this.lastReported = description;
				logger.warn("After %d s, the start of this node is still waiting for %s (in %s)"
					.formatted(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start), description, location()));
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Return the innermost non-JDK stack frames of the thread that runs the step.
	 */
	private String location() {
		return Arrays.stream(this.starter.getStackTrace())
			.filter((frame) -> !frame.getClassName().matches("(java|jdk|sun)\\..*"))
			.limit(3)
			.map((frame) -> ClassUtils.getShortName(frame.getClassName()) + "." + frame.getMethodName())
			.collect(Collectors.joining(" < "));
	}

	/**
	 * Return what the step was waiting for at the last report.
	 * @return the description, or {@code null} if nothing has been reported
	 */
	public @Nullable String lastReported() {
		return this.lastReported;
	}

	@Override
	public void close() {
		this.closed.countDown();
	}

}
