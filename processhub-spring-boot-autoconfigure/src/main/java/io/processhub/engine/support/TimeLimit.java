/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.support;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import org.apache.commons.logging.Log;

import io.processhub.ProcessUnavailableException;
import io.processhub.logging.EscapingLog;
import io.processhub.time.HubScheduler.Cancellable;

/**
 * Applies timeouts to asynchronous results, using the scheduler of the hub.
 */
public final class TimeLimit {

	private static final Log logger = EscapingLog.of(TimeLimit.class);

	private static final Duration SHORTEST = Duration.ofNanos(1);

	private static final Duration CHECK_INTERVAL = Duration.ofMillis(20);

	private TimeLimit() {
	}

	/**
	 * Apply a timeout to a stage.
	 * @param stage the stage, which is not cancelled and may still complete later
	 * @param onTimeout supplies the result at the timeout, or throws the exception to
	 * fail with; called at most once, on a background thread
	 * @return completes with the stage, or with the fallback at the timeout
	 */
	public static <T> CompletionStage<T> withTimeout(HubContext context, CompletionStage<T> stage, Duration limit,
			Supplier<? extends T> onTimeout) {
		if (stage.toCompletableFuture().isDone()) {
			return stage;
		}
		CompletableFuture<T> result = new CompletableFuture<>();
		AtomicBoolean decided = new AtomicBoolean();
		Cancellable timer = context.later((limit.compareTo(SHORTEST) > 0) ? limit : SHORTEST, () -> {
			if (decided.compareAndSet(false, true)) {
				complete(result, onTimeout);
			}
		});
		stage.whenComplete((value, failure) -> {
			timer.cancel();
			if (!decided.compareAndSet(false, true)) {
				return;
			}
			if (failure != null) {
				result.completeExceptionally(failure);
			}
			else {
				result.complete(value);
			}
		});
		return result;
	}

	/**
	 * Wait for a reply of the directory until a deadline.
	 * @param reply the reply, which may still complete later
	 * @param deadline the deadline on the monotonic clock
	 * @return completes with the reply, or fails with a
	 * {@link ProcessUnavailableException} at the deadline
	 */
	public static <T> CompletionStage<T> withDirectoryDeadline(HubContext context, CompletionStage<T> reply,
			long deadline) {
		return withTimeout(context, reply, remaining(context, deadline), () -> {
			throw directoryTimeoutException(context);
		});
	}

	/**
	 * Wait for a reply of the directory for at most
	 * {@link HubContext#directoryTimeout()}, so that one unresponsive slot does not block
	 * the work on other slots. A timeout is logged, and a late reply still takes effect.
	 * @param what describes the awaited operation, for the log
	 * @return completes with the reply, or fails at the timeout
	 */
	public static <T> CompletionStage<T> withDirectoryTimeout(HubContext context, String what,
			CompletionStage<T> reply) {
		return withTimeout(context, reply, context.directoryTimeout(), () -> {
			logger.warn("Hub '%s' continues without waiting for %s: the directory has not responded for %s"
				.formatted(context.hubId(), what, context.directoryTimeout()));
			throw directoryTimeoutException(context);
		});
	}

	private static ProcessUnavailableException directoryTimeoutException(HubContext context) {
		return new ProcessUnavailableException(context.hubId(), null,
				"The directory of hub '%s' did not answer in time".formatted(context.hubId()));
	}

	/**
	 * Check a condition repeatedly.
	 * @param deadline the deadline on the monotonic clock
	 * @return completes when the condition is met, or at the deadline
	 */
	public static CompletionStage<Void> await(HubContext context, BooleanSupplier condition, long deadline) {
		if (context.now() - deadline > 0 || condition.getAsBoolean()) {
			return CompletableFuture.completedStage(null);
		}
		return context.after(CHECK_INTERVAL, () -> await(context, condition, deadline));
	}

	/**
	 * Return the time remaining until a deadline on the monotonic clock, which is
	 * negative if the deadline has passed.
	 */
	public static Duration remaining(HubContext context, long deadline) {
		return Duration.ofNanos(deadline - context.now());
	}

	private static <T> void complete(CompletableFuture<T> result, Supplier<? extends T> value) {
		try {
			result.complete(value.get());
		}
		catch (RuntimeException ex) {
			result.completeExceptionally(ex);
		}
	}

}
