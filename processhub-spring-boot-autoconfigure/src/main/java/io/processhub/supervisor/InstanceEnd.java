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
import io.processhub.state.UnopenedStateException;
import io.processhub.supervisor.SupervisorSettings.Backoff;
import io.processhub.supervisor.persistence.StatePersistence;

/**
 * Cleans up after an instance that has crashed or ended by itself, and then restarts or
 * terminates the process according to its restart policy. Used by the thread that has the
 * turn.
 */
final class InstanceEnd {

	/**
	 * The number of consecutive restarts after which a crashing instance is failed
	 * permanently, if another replica can take over.
	 */
	private static final int PATIENCE = 10;

	private final Cell cell;

	private final Supervision supervision;

	private final Instance instance;

	InstanceEnd(Cell cell, Instance instance) {
		this.cell = cell;
		this.supervision = cell.supervision;
		this.instance = instance;
	}

	/**
	 * Handle the crash of the instance.
	 */
	void crash() {
		Throwable crash = this.instance.crash();
		this.instance.endStreams(false);
		this.cell.persistence().onCrash(this.instance);
		keepState(crash);
		Callbacks.destroy(this.instance, this.cell.type());
		if (this.instance.isRolledBack()) {
			// Restart immediately: the failed message has its own backoff and attempt
			// limit, and other messages are handled in the meantime
			restart(this.cell.restartsSoFar(), Duration.ZERO);
		}
		else {
			restart(crash, this.instance.hasCrashedOverMessage());
		}
	}

	/**
	 * Handle an instance that has ended normally, or that is replaced after a rollback.
	 */
	void end() {
		if (this.instance.isRolledBack()) {
			this.instance.endStreams(false);
			Callbacks.stopping(this.instance, StopReason.MIGRATED);
			Callbacks.destroy(this.instance, this.cell.type());
			restart(this.cell.restartsSoFar(), Duration.ZERO);
			return;
		}
		this.instance.endStreams(!isFollowed(null));
		keepState(null);
		Callbacks.stopping(this.instance, StopReason.STOPPED);
		Callbacks.destroy(this.instance, this.cell.type());
		restart(null, false);
	}

	/**
	 * Handle an instance that has failed to start. If the state of the previous instance
	 * repeatedly fails to restore, it is discarded.
	 */
	void failedToStart(Throwable error) {
		if (error instanceof UnopenedStateException) {
			this.supervision.stateWatch.restoreFailed(this.cell, ErrorText.message(error));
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
	 * Keep the state of the instance for the next one, unless that starts from the last
	 * persisted snapshot.
	 */
	private void keepState(@Nullable Throwable crash) {
		if (!isFollowed(crash)) {
			return;
		}
		StatePersistence persistence = this.cell.persistence();
		try {
			Snapshot snapshot = persistence.captureForRestart(this.instance);
			if (snapshot != null) {
				this.cell.startNext(NextStart.after(snapshot));
			}
		}
		catch (Throwable ex) {
			Callbacks.keepInterrupt(ex);
			RetainedState retained = RetainedState.of(this.instance, StateCapture.reason(ex));
			if (retained != null) {
				this.supervision.stateWatch.failed(this.cell, retained.reason(), ex);
				this.cell.startNext(NextStart.after(retained, persistence.snapshot(null)));
			}
			else {
				warnOfLoss("the state cannot be captured from the instance that has ended", ex);
				this.cell.startNext(NextStart.afterLoss(persistence.snapshot(null)));
			}
		}
	}

	private void warnOfLoss(String why, Throwable cause) {
		SafeLog.warn(Supervision.logger,
				text("its latest state is lost, and it continues from the last copy, if there is one: " + why), cause);
	}

	/**
	 * Restart or terminate the process, depending on its restart policy and history.
	 * @param crash the cause of the crash, or {@code null} if the instance ended normally
	 * @param overMessage whether the crash was caused by a message other than a timer's
	 */
	private void restart(@Nullable Throwable crash, boolean overMessage) {
		if (crash != null) {
			this.cell.type().monitor().crashed();
		}
		if (!isFollowed(crash)) {
			if (crash != null) {
				SafeLog.warn(Supervision.logger,
						text("crashed, and is not restarted because its restart policy is TEMPORARY"), crash);
			}
			CellEnd.finish(this.cell, crash == null, (listener) -> listener.ended(this.cell.id, this.cell.epoch()));
			return;
		}
		SupervisorSettings settings = this.supervision.settings;
		Restarts restarts = this.cell.restartsSoFar();
		int total = restarts.total();
		if (!restarts.admit(this.supervision.scheduler.nanoTime(), this.instance.hasWorked(), settings)) {
			giveUp("permanently failed after more than %d restarts within %s; start it again once the cause is removed"
				.formatted(settings.maxRestarts(), settings.restartWindow()), crash, total);
			return;
		}
		if (crash != null && restarts.inARow() > PATIENCE
				&& this.supervision.hasOtherInstance(this.cell.id, this.cell.epoch())) {
			giveUp("crashed %d times in a row, so another instance takes its place".formatted(restarts.inARow()), crash,
					total);
			return;
		}
		Duration delay = restarts.delay(settings.backoff(), this.supervision.nextRandom(), overMessage);
		if (crash != null) {
			log(restarts, crash, delay);
		}
		restart(restarts, delay);
	}

	private void giveUp(String why, @Nullable Throwable crash, int restarts) {
		SafeLog.error(Supervision.logger, text(why), crash);
		this.cell.type().monitor().givenUp();
		CellEnd.finish(this.cell, false, (listener) -> listener.failed(this.cell.id, this.cell.epoch(), restarts));
	}

	/**
	 * Return whether the restart policy calls for another instance.
	 * @param crash the cause of the crash, or {@code null} if the instance ended normally
	 */
	private boolean isFollowed(@Nullable Throwable crash) {
		RestartPolicy policy = this.cell.spec().restart();
		return policy == RestartPolicy.PERMANENT || (policy == RestartPolicy.TRANSIENT && crash != null);
	}

	/**
	 * Log a crash. A stack trace is logged as a warning only if the cause is new.
	 */
	private void log(Restarts restarts, Throwable crash, Duration delay) {
		Backoff backoff = this.supervision.settings.backoff();
		if (restarts.isNew(crash)) {
			SafeLog.warn(Supervision.logger,
					text("crashed, restart %d follows in %d ms".formatted(restarts.total(), delay.toMillis())), crash);
		}
		else if (restarts.isAtLimit(backoff)) {
			SafeLog.warn(Supervision.logger, text("crashed %d times in a row, and is started again every %d ms: %s"
				.formatted(restarts.inARow(), backoff.maxDelay().toMillis(), ErrorText.of(crash))), null);
		}
		else if (Supervision.logger.isDebugEnabled()) {
			Supervision.logger.debug(text("crashed again"), crash);
		}
	}

	private void restart(Restarts restarts, Duration delay) {
		NextStart next = this.cell.nextStart();
		if (next != null && next.isLost() && this.cell.persistence().canFallBackToCheckpoint()
				&& this.cell.stateWriter().isAvailable()) {
			recall(restarts, delay);
			return;
		}
		if (this.cell.restartAfter(restarts, delay)) {
			restarts.pending(this.supervision.scheduler.schedule(delay, this.cell::endPause));
		}
	}

	/**
	 * Terminate the cell and notify the listener, which restarts the process from its
	 * last checkpoint.
	 */
	private void recall(Restarts restarts, Duration delay) {
		this.supervision.recalled.add(this.cell.id, restarts);
		// Fence the cell so that its messages are forwarded to the next instance
		this.cell.fence();
		CellEnd.finish(this.cell, false, (listener) -> listener.stateLost(this.cell.id, this.cell.epoch(), delay));
	}

	private String text(String what) {
		return this.supervision.text(this.cell.id, what);
	}

}
