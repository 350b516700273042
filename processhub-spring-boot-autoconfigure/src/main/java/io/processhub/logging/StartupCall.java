/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.logging;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.util.ReflectionUtils;

/**
 * A blocking step of the startup that runs on a thread of its own, so that the caller can
 * stop waiting for it. Interrupting the step would not be enough, because a read from a
 * socket ignores interrupts.
 *
 * @param <T> the type of the result
 */
final class StartupCall<T> {

	private static final Log logger = LogFactory.getLog(StartupCall.class);

	private final CompletableFuture<T> result = new CompletableFuture<>();

	private final String awaited;

	private final Thread thread;

	StartupCall(String awaited, Supplier<T> step) {
		this.awaited = awaited;
		this.thread = new Thread(() -> run(step), "processhub-startup");
		this.thread.setDaemon(true);
	}

	private void run(Supplier<T> step) {
		try {
			T value = step.get();
			if (!this.result.complete(value) && value instanceof AutoCloseable abandoned) {
				abandoned.close();
			}
		}
		catch (Throwable ex) {
			if (!this.result.completeExceptionally(ex)) {
				logger.debug("The abandoned wait for " + this.awaited + " has failed", ex);
			}
		}
	}

	/**
	 * Run the step and wait for it.
	 * @param interval the time between two reports in the log
	 * @param timeout how long to wait
	 * @return the result of the step
	 */
	T call(Duration interval, Duration timeout) {
		this.thread.start();
		StartupWatchdog watchdog = StartupWatchdog.watch(this.thread, interval, () -> this.awaited);
		try {
			return this.result.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
		}
		catch (ExecutionException ex) {
			ReflectionUtils.rethrowRuntimeException(Objects.requireNonNullElse(ex.getCause(), ex));
			throw new IllegalStateException(ex);
		}
		catch (TimeoutException ex) {
			// Give the exception the stack trace of the step's thread, to show where the
			// step is blocked
			ex.setStackTrace(this.thread.getStackTrace());
			throw abandon("it has waited %d s for %s".formatted(timeout.toSeconds(), this.awaited), ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw abandon("it was interrupted while it waited for " + this.awaited, ex);
		}
		finally {
			watchdog.close();
		}
	}

	private IllegalStateException abandon(String reason, Exception cause) {
		this.result.cancel(false);
		this.thread.interrupt();
		return new IllegalStateException("This node could not start: " + reason, cause);
	}

}
