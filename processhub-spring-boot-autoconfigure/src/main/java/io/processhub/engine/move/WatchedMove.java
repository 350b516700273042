/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.move;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import org.apache.commons.logging.Log;

import io.processhub.engine.move.MoveBatches.MoveBatch;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.EscapingLog;
import io.processhub.strategy.MigrationStrategy;
import io.processhub.time.HubScheduler.Cancellable;

/**
 * A watchdog around the steps of a move. It stops waiting if the migration strategy does
 * not invoke its next step in time, or if the directory does not respond in time.
 * <p>
 * The only step that the watchdog times out is {@link #transfer}, which waits for the
 * directory. All other steps are called <em>bounded</em>, because they are certain to
 * complete by themselves.
 */
final class WatchedMove implements MigrationStrategy.Move {

	private static final Log logger = EscapingLog.of(WatchedMove.class);

	private final HubContext context;

	private final MigrationStrategy strategy;

	private final MoveBatch batch;

	/**
	 * How long the move may make no progress.
	 */
	private final Duration limit;

	private final CompletableFuture<Void> migrated = new CompletableFuture<>();

	/**
	 * The number of steps in progress, including the {@link #boundedSteps}, which are
	 * certain to complete.
	 */
	private int stepsInProgress;

	private int boundedSteps;

	private long lastProgressAt;

	private boolean aborted;

	WatchedMove(HubContext context, MigrationStrategy strategy, MoveBatch batch) {
		this.context = context;
		this.strategy = strategy;
		this.batch = batch;
		this.limit = context.directoryTimeout();
		this.lastProgressAt = context.now();
	}

	/**
	 * Run the migration strategy.
	 * @return a stage that completes when the strategy has finished, or fails when it has
	 * stalled
	 */
	CompletionStage<Void> migrate() {
		this.strategy.migrate(this).whenComplete((nothing, failure) -> {
			touch();
			if (failure != null) {
				this.migrated.completeExceptionally(failure);
			}
			else {
				this.migrated.complete(null);
			}
		});
		return this.migrated;
	}

	/**
	 * Watch a move until it has ended.
	 * @param ended completes when the move has ended
	 * @return a stage that completes when the move has ended, or fails if the watchdog
	 * stops waiting for the directory
	 */
	CompletionStage<Void> watch(CompletionStage<Void> ended) {
		CompletableFuture<Void> result = new CompletableFuture<>();
		ended.whenComplete((nothing, failure) -> result.complete(null));
		if (!result.isDone()) {
			scheduleCheck(this.limit, result);
		}
		return result;
	}

	private void scheduleCheck(Duration time, CompletableFuture<Void> result) {
		Cancellable timer = this.context.later(time, () -> check(result));
		result.whenComplete((nothing, failure) -> timer.cancel());
	}

	private void check(CompletableFuture<Void> result) {
		if (result.isDone()) {
			return;
		}
		Duration left;
		boolean idle;
		synchronized (this) {
			long passed = this.context.now() - this.lastProgressAt;
			left = (this.boundedSteps > 0) ? this.limit : this.limit.minusNanos(passed);
			idle = this.stepsInProgress == 0 && !this.migrated.isDone();
			if (!isPositive(left) && idle) {
				this.aborted = true;
				this.lastProgressAt += passed;
			}
		}
		if (isPositive(left)) {
			scheduleCheck(left, result);
		}
		else if (idle) {
			this.migrated
				.completeExceptionally(new IllegalStateException("the migration strategy %s took no step for %s"
					.formatted(this.strategy.getClass().getName(), this.limit)));
			scheduleCheck(this.limit, result);
		}
		else {
			logger.warn(("Hub '%s' continues without waiting for the move of %d processes to %s: the directory has not "
					+ "responded for %s")
				.formatted(this.context.hubId(), this.batch.size(), this.batch.target(), this.limit));
			result
				.completeExceptionally(new IllegalStateException("Timed out waiting for the directory during a move"));
		}
	}

	private static boolean isPositive(Duration time) {
		return !time.isZero() && !time.isNegative();
	}

	private synchronized void touch() {
		this.lastProgressAt = this.context.now();
	}

	private CompletionStage<Void> runStep(boolean bounded, Supplier<CompletionStage<Void>> step) {
		synchronized (this) {
			if (this.aborted) {
				return CompletableFuture.failedStage(new IllegalStateException(
						"The move was aborted because its strategy took no step for " + this.limit));
			}
			this.stepsInProgress++;
			this.boundedSteps += bounded ? 1 : 0;
			touch();
		}
		CompletionStage<Void> taken;
		try {
			taken = step.get();
		}
		catch (RuntimeException ex) {
			taken = CompletableFuture.failedStage(ex);
		}
		return taken.whenComplete((nothing, failure) -> {
			synchronized (this) {
				this.stepsInProgress--;
				this.boundedSteps -= bounded ? 1 : 0;
				touch();
			}
		});
	}

	@Override
	public boolean isUrgent() {
		return this.batch.isUrgent();
	}

	@Override
	public CompletionStage<Void> prepareThere(Duration timeout) {
		return runStep(true, () -> this.batch.prepareThere(timeout));
	}

	@Override
	public CompletionStage<Void> stopHere() {
		return runStep(true, this.batch::stopHere);
	}

	@Override
	public CompletionStage<Void> pauseHere(boolean withState, Duration limit) {
		return runStep(true, () -> this.batch.pauseHere(withState, limit));
	}

	@Override
	public CompletionStage<Void> transfer(boolean withState) {
		return runStep(false, () -> this.batch.transfer(withState));
	}

	@Override
	public CompletionStage<Void> startThere() {
		return runStep(true, this.batch::startThere);
	}

	@Override
	public CompletionStage<Void> switchThere(Duration retention, boolean confirm) {
		return runStep(true, () -> this.batch.switchThere(retention, confirm));
	}

	@Override
	public CompletionStage<Void> forward() {
		return runStep(true, this.batch::forward);
	}

}
