/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.processhub.RestartPolicy;
import io.processhub.StopReason;
import io.processhub.logging.ErrorText;
import io.processhub.logging.SafeLog;
import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.state.UnreadableStateException;
import io.processhub.supervisor.persistence.StatePersistence;
import io.processhub.time.Backoff;

/**
 * Cleans up after an instance that has crashed or ended by itself, and then restarts or
 * terminates the process according to its restart policy. Used only by the thread that
 * holds the cell's {@code Turn}.
 */
final class RestartHandler {

	/**
	 * The number of consecutive restarts after which a crashing instance is failed
	 * permanently, if another replica can take over.
	 */
	private static final int MAX_RESTARTS_BEFORE_FAILOVER = 10;

	private final Cell cell;

	private final SupervisorContext context;

	private final Instance instance;

	RestartHandler(Cell cell, Instance instance) {
		this.cell = cell;
		this.context = cell.context;
		this.instance = instance;
	}

	/**
	 * Handle the crash of the instance.
	 */
	void handleCrash() {
		Throwable crash = this.instance.crash();
		this.instance.endStreams(false);
		this.cell.persistence().onCrash(this.instance);
		if (shouldRestart(crash)) {
			keepState();
		}
		InstanceDisposal.run(this.instance, null, () -> restartAfterCrash(crash));
	}

	private void restartAfterCrash(@Nullable Throwable crash) {
		if (this.instance.isRolledBack()) {
			// Restart without a backoff after a rollback. The failed message has its own
			// retry delay and attempt limit, and must not delay the other messages
			restart(this.cell.restartHistory(), Duration.ZERO);
		}
		else {
			restart(crash, this.instance.hasCrashedOverMessage());
		}
	}

	/**
	 * Handle an instance that has ended normally, or that is replaced or crashes after a
	 * rollback.
	 */
	void handleEnd() {
		Throwable crash = this.instance.deferredCrash();
		if (crash != null) {
			this.instance.endStreams(false);
			if (shouldRestart(crash)) {
				keepState();
			}
			InstanceDisposal.run(this.instance, null, () -> restart(crash, this.instance.hasCrashedOverMessage()));
			return;
		}
		if (this.instance.isRolledBack()) {
			this.instance.endStreams(false);
			keepState();
			InstanceDisposal.run(this.instance, StopReason.MIGRATED,
					() -> restart(this.cell.restartHistory(), Duration.ZERO));
			return;
		}
		this.instance.endStreams(!shouldRestart(null));
		if (shouldRestart(null)) {
			keepState();
		}
		InstanceDisposal.run(this.instance, StopReason.STOPPED, () -> restart(null, false));
	}

	/**
	 * Handle an instance that has failed to start. If the state of the previous instance
	 * repeatedly fails to restore, it is discarded.
	 */
	void handleStartFailure(Throwable error) {
		if (error instanceof UnreadableStateException) {
			this.context.stateMonitor.restoreFailed(this.cell, ErrorText.message(error));
		}
		boolean lost;
		synchronized (this.cell) {
			NextStart next = this.cell.nextStart();
			lost = next != null && next.failed(this.instance.isStateRestored(), error);
			if (next != null && lost) {
				next.replaceState(SnapshotFormat.write(this.cell.persistence().snapshot(null)));
			}
		}
		if (lost) {
			warnOfLoss("new instances repeatedly failed to restore the state", error);
		}
		restart(error, false);
	}

	/**
	 * Capture the state of the ended instance so that the next instance can continue with
	 * it. {@code CLUSTER} and {@code STORE} processes capture nothing, because they
	 * restart from their last persisted snapshot.
	 */
	private void keepState() {
		StatePersistence persistence = this.cell.persistence();
		try {
			Snapshot snapshot = persistence.captureForRestart(this.instance);
			if (snapshot != null) {
				this.cell.setNextStart(NextStart.after(snapshot));
			}
		}
		catch (Throwable ex) {
			InstanceCallbacks.restoreInterrupt(ex);
			RetainedState retained = RetainedState.of(this.instance, StateCapture.reason(ex));
			if (retained != null) {
				this.context.stateMonitor.failed(this.cell, retained.reason(), ex);
				this.cell.setNextStart(NextStart.after(retained, persistence.snapshot(null)));
			}
			else {
				warnOfLoss("the state cannot be captured from the instance that has ended", ex);
				this.cell.setNextStart(NextStart.afterLoss(persistence.snapshot(null)));
			}
		}
	}

	private void warnOfLoss(String reason, Throwable cause) {
		SafeLog.warn(SupervisorContext.logger,
				text("its latest state is lost, and it continues from the last copy, if there is one: " + reason),
				cause);
	}

	/**
	 * Restart or terminate the process, depending on its restart policy and history.
	 * @param crash the cause of the crash, or {@code null} if the instance ended normally
	 * @param causedByMessage whether the crash was caused by a message other than a
	 * timer's
	 */
	private void restart(@Nullable Throwable crash, boolean causedByMessage) {
		if (crash != null) {
			this.cell.type().monitor().crashed();
			this.context.notifyListener(this.cell.id, (listener) -> listener.crashed(this.cell.id, crash));
		}
		if (!shouldRestart(crash)) {
			if (crash != null) {
				SafeLog.warn(SupervisorContext.logger,
						text("crashed, and is not restarted because its restart policy is TEMPORARY"), crash);
			}
			CellFinalizer.terminate(this.cell, crash == null,
					(listener) -> listener.ended(this.cell.id, this.cell.epoch()));
			return;
		}
		SupervisorSettings settings = this.context.settings;
		RestartHistory restarts = this.cell.restartHistory();
		int total = restarts.total();
		if (!restarts.admit(this.context.scheduler.nanoTime(), this.instance.hasHandledSuccessfully(), settings)) {
			failPermanently(
					"permanently failed after more than %d restarts within %s; start it again once the cause is removed"
						.formatted(settings.maxRestarts(), settings.restartWindow()),
					crash, total);
			return;
		}
		if (crash != null && restarts.consecutiveCount() > MAX_RESTARTS_BEFORE_FAILOVER
				&& this.context.hasOtherInstance(this.cell.id, this.cell.epoch())) {
			failPermanently("crashed %d times in a row, so another instance takes its place"
				.formatted(restarts.consecutiveCount()), crash, total);
			return;
		}
		Duration delay = restarts.delay(settings.backoff(), this.context.nextRandom(), causedByMessage);
		if (crash != null) {
			log(restarts, crash, delay);
		}
		restart(restarts, delay);
	}

	private void failPermanently(String reason, @Nullable Throwable crash, int restarts) {
		SafeLog.error(SupervisorContext.logger, text(reason), crash);
		this.cell.type().monitor().givenUp();
		CellFinalizer.terminate(this.cell, false,
				(listener) -> listener.failed(this.cell.id, this.cell.epoch(), restarts));
	}

	/**
	 * Return whether the restart policy calls for another instance.
	 * @param crash the cause of the crash, or {@code null} if the instance ended normally
	 */
	private boolean shouldRestart(@Nullable Throwable crash) {
		RestartPolicy policy = this.cell.spec().restart();
		return policy == RestartPolicy.PERMANENT || (policy == RestartPolicy.TRANSIENT && crash != null);
	}

	/**
	 * Log a crash. Repetitions of the same crash are logged at debug level, apart from
	 * one warning when the backoff reaches its maximum.
	 */
	private void log(RestartHistory restarts, Throwable crash, Duration delay) {
		Backoff backoff = this.context.settings.backoff();
		if (restarts.shouldLogStackTrace(crash)) {
			SafeLog.warn(SupervisorContext.logger,
					text("crashed, restart %d follows in %d ms".formatted(restarts.total(), delay.toMillis())), crash);
		}
		else if (restarts.isAtLimit(backoff)) {
			SafeLog.warn(SupervisorContext.logger,
					text("crashed %d times in a row, and is started again at least every %d ms: %s"
						.formatted(restarts.consecutiveCount(), backoff.maxDelay().toMillis(), ErrorText.of(crash))),
					null);
		}
		else if (SupervisorContext.logger.isDebugEnabled()) {
			SupervisorContext.logger.debug(text("crashed again"), crash);
		}
	}

	private void restart(RestartHistory restarts, Duration delay) {
		NextStart next = this.cell.nextStart();
		if (next != null && next.isLost() && this.cell.persistence().canFallBackToCheckpoint()
				&& this.cell.stateWriter().isAvailable()) {
			restartFromSavedState(this.cell, delay);
			return;
		}
		if (this.cell.restartAfter(restarts, delay)) {
			restarts.pending(this.context.scheduler.schedule(delay, this.cell::onBackoffElapsed));
		}
	}

	/**
	 * Terminate the cell and notify the listener, which restarts the process from its
	 * last checkpoint, or from its row in the store.
	 */
	static void restartFromSavedState(Cell cell, Duration delay) {
		cell.context.retainedRestarts.add(cell.id, cell.restartHistory());
		// Mark the cell as fenced (replaced by another instance), so that its queued
		// messages are forwarded to the next instance
		cell.fence();
		CellFinalizer.terminate(cell, false, (listener) -> listener.stateLost(cell.id, cell.epoch(), delay));
	}

	private String text(String what) {
		return this.context.describe(this.cell.id, what);
	}

}
