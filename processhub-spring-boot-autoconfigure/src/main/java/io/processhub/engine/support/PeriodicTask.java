/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.support;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import org.apache.commons.logging.Log;

import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;

/**
 * Repeats an asynchronous step on the background executor until the hub stops. Rounds do
 * not overlap, and a round that fails is followed by another one.
 */
public final class PeriodicTask {

	private static final Log logger = EscapingLog.of(PeriodicTask.class);

	private final HubContext context;

	private final NodeReadiness readiness;

	private final String action;

	private final Supplier<? extends CompletionStage<?>> step;

	private final RateLimitedLog warnings;

	/**
	 * Create a task.
	 * @param action describes the step in the log, after the words "could not"
	 * @param step runs one round. An exception that the step throws is logged as a
	 * warning. A failed stage is logged at debug level, because it is the normal result
	 * of an outage that is reported elsewhere
	 */
	public PeriodicTask(HubContext context, NodeReadiness readiness, String action,
			Supplier<? extends CompletionStage<?>> step) {
		this.context = context;
		this.readiness = readiness;
		this.action = action;
		this.step = step;
		this.warnings = new RateLimitedLog(logger, context.scheduler()::nanoTime, 1);
	}

	/**
	 * Start the task with a fixed delay before each round.
	 */
	public void start(Duration delay) {
		start(() -> delay);
	}

	/**
	 * Start the task with a delay that is computed before each round.
	 */
	public void start(Supplier<Duration> delay) {
		this.context.pollLater(delay.get(), () -> {
			if (this.readiness.isRunning()) {
				run(() -> start(delay));
			}
		});
	}

	private void run(Runnable scheduleNext) {
		try {
			this.step.get().whenComplete((result, failure) -> {
				scheduleNext.run();
				if (failure != null) {
					logger.debug(describeFailure(), failure);
				}
			});
		}
		catch (Throwable ex) {
			scheduleNext.run();
			this.warnings.warn(this::describeFailure, ex);
		}
	}

	private String describeFailure() {
		return "Hub '%s' could not %s, and will try again".formatted(this.context.hubId(), this.action);
	}

}
