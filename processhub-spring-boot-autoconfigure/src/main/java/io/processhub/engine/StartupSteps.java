/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import org.apache.commons.logging.Log;

import io.processhub.ProcessUnavailableException;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.TimeLimit;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.StartupWatchdog;

/**
 * Applies a timeout to the asynchronous steps of a hub's startup, and periodically logs
 * what a slow step is waiting for.
 */
final class StartupSteps {

	private static final Log logger = EscapingLog.of(StartupSteps.class);

	private static final Duration TIMEOUT = StartupWatchdog.TIMEOUT;

	private final HubContext context;

	StartupSteps(HubContext context) {
		this.context = context;
	}

	/**
	 * Wait for a step without which the hub cannot run.
	 * @return completes with {@code true} when the step has completed, or fails at the
	 * timeout
	 */
	CompletionStage<Boolean> require(String awaited, CompletionStage<?> step) {
		return await(awaited, step.thenApply((result) -> true), Duration.ZERO, () -> {
			throw new ProcessUnavailableException(this.context.hubId(), null,
					"Hub '%s' could not start: it has waited %d s for %s".formatted(this.context.hubId(),
							TIMEOUT.toSeconds(), awaited));
		});
	}

	/**
	 * Wait for a step that is allowed to finish after the hub has started.
	 * @return completes with {@code true} when the step has completed, or with
	 * {@code false} at the timeout
	 */
	CompletionStage<Boolean> attempt(String awaited, CompletionStage<?> step) {
		return await(awaited, step.thenApply((result) -> true), Duration.ZERO, () -> {
			logger.warn("Hub '%s' completes its start without waiting any longer for %s".formatted(this.context.hubId(),
					awaited));
			return false;
		});
	}

	private CompletionStage<Boolean> await(String awaited, CompletionStage<Boolean> step, Duration elapsed,
			Supplier<Boolean> onTimeout) {
		Duration next = elapsed.plus(StartupWatchdog.INTERVAL);
		if (next.compareTo(TIMEOUT) >= 0) {
			return TimeLimit.withTimeout(this.context, step, StartupWatchdog.INTERVAL, onTimeout);
		}
		return TimeLimit.withTimeout(this.context, step, StartupWatchdog.INTERVAL, () -> false).thenCompose((done) -> {
			if (done) {
				return CompletableFuture.completedStage(true);
			}
			logger.warn("After %d s, the start of hub '%s' is still waiting for %s".formatted(next.toSeconds(),
					this.context.hubId(), awaited));
			return await(awaited, step, next, onTimeout);
		});
	}

}
