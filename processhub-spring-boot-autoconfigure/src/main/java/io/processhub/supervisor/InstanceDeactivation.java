/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.processhub.StopReason;
import io.processhub.logging.SafeLog;
import io.processhub.memory.SizeLimitException;
import io.processhub.process.ConflictAware;
import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.supervisor.StopBatch.Retention;
import io.processhub.supervisor.persistence.StatePersistence;

/**
 * Carries out a requested suspension or stop of an instance, and captures its state where
 * necessary. Used by the thread that has the turn.
 */
final class InstanceDeactivation {

	private final Cell cell;

	private final StatePersistence persistence;

	private final @Nullable Instance instance;

	InstanceDeactivation(Cell cell) {
		this.cell = cell;
		this.persistence = cell.persistence();
		this.instance = cell.instance();
	}

	void suspend() {
		StopBatch batch;
		boolean closed;
		synchronized (this.cell) {
			batch = this.cell.suspendBatch();
			if (batch == null) {
				// The suspension has just been cancelled
				return;
			}
			closed = this.instance == null || this.instance.isClosed();
			if (this.instance != null && this.instance.isRunnable()) {
				// Close a background process again to interrupt its loop. The request to
				// suspend it closes it too, but the loop may have started after that
				// request
				this.instance.close();
			}
		}
		if (this.instance == null) {
			releasePending(batch);
		}
		else if (isSaved(this.instance) && (closed || batch.retention() == Retention.STATE)) {
			releaseSaved(this.instance, batch, closed);
		}
		else if (closed) {
			releaseClosed(this.instance, batch);
		}
		else if (this.instance.isRunnable()) {
			batch.enforceTimeoutNow(this.cell);
		}
		else if (batch.retention() == Retention.STATE) {
			releaseRunning(this.instance, batch);
		}
		else {
			pause(this.instance, batch);
		}
	}

	/**
	 * Return whether every node that may run the process next loads its state from the
	 * store. A suspension begins only after the last change has been saved.
	 */
	private boolean isSaved(Instance current) {
		return !current.isRunnable() && !this.persistence.needsHandover();
	}

	/**
	 * Destroy an instance without keeping a copy of its state. If the move can be
	 * postponed, first prove that the next instance can read that state.
	 */
	private void releaseSaved(Instance saved, StopBatch batch, boolean closed) {
		if (!closed && batch.canPostpone() && captureOrRefuse(saved, batch, true) == null) {
			return;
		}
		// The snapshot shows whether a process without state has anything to remember
		byte[] bytes = this.cell.type().states().isStoredWithoutState() ? SnapshotFormat
			.write(Objects.requireNonNullElseGet(StateCapture.of(saved, false).snapshot(), this::fallback)) : null;
		CapturedState state;
		synchronized (this.cell) {
			Instant wakeAt = Snapshot.of(null, this.cell.reminders()).wakeAt();
			state = new CapturedState(this.cell.epoch(), bytes, null, null,
					new CapturedState.Stored(wakeAt, saved.hasWork()));
			saved.close();
		}
		saved.endStreams(false);
		release(saved, batch, state);
	}

	/**
	 * Suspend the process, but keep its instance alive so that it can be resumed.
	 */
	private void pause(Instance running, StopBatch batch) {
		Snapshot snapshot = (batch.retention() != Retention.INSTANCE) ? captureOrRefuse(running, batch, false)
				: Snapshot.EMPTY;
		if (snapshot != null) {
			suspended(batch, captured(snapshot, null), false);
		}
	}

	/**
	 * Destroy a running instance, but only after its state has been serialized and read
	 * back successfully.
	 */
	private void releaseRunning(Instance running, StopBatch batch) {
		Snapshot snapshot = captureOrRefuse(running, batch, true);
		if (snapshot == null) {
			return;
		}
		boolean streaming;
		synchronized (this.cell) {
			streaming = running.hasSubscribers();
			running.close();
		}
		running.endStreams(false);
		// Capture the state again if there were subscribers, because cancelling a
		// subscription runs application code, which may change the state
		Snapshot latest = streaming ? StateCapture.of(running, false).snapshot() : null;
		release(running, batch, (latest != null) ? latest : snapshot, null);
	}

	private @Nullable Snapshot captureOrRefuse(Instance running, StopBatch batch, boolean readBack) {
		StateCapture capture = this.cell.context.stateMonitor.capture(running, readBack);
		if (capture.snapshot() == null) {
			refuse(batch, capture.reason());
		}
		return capture.snapshot();
	}

	/**
	 * Suspend a process whose instance cannot continue, because its timers or its loop
	 * have already been stopped, and destroy that instance. If the state cannot be
	 * serialized and the move can be postponed, the process restarts on this node with
	 * that state instead.
	 */
	private void releaseClosed(Instance closed, StopBatch batch) {
		closed.endStreams(false);
		StateCapture capture = StateCapture.of(closed, batch.canPostpone());
		Snapshot snapshot = capture.snapshot();
		if (snapshot != null) {
			release(closed, batch, snapshot, null);
			return;
		}
		// The state could not be serialized. Keep the state object if the move can be
		// postponed, or if the state is merely too large and can be sent directly.
		// CLUSTER and STORE processes do not need it, because they restart from their
		// last persisted state
		boolean oversized = batch.acceptsOversized() && SizeLimitException.isCauseOf(capture.failure());
		RetainedState retained = ((batch.canPostpone() || oversized) && !this.persistence.gatesOutput())
				? RetainedState.of(closed, capture.reason()) : null;
		if (retained == null) {
			reportLoss(capture.reason(), capture.failure());
			release(closed, batch, fallback(), null);
			return;
		}
		if (!batch.canPostpone()) {
			release(closed, batch, fallback(), captureOversized(retained));
			return;
		}
		this.cell.context.stateMonitor.failed(this.cell, retained.reason(), capture.failure());
		this.cell.setNextStart(NextStart.after(retained, this.persistence.snapshot(null)));
		InstanceCallbacks.stopping(closed, batch.reason());
		InstanceCallbacks.destroy(closed, this.cell.type());
		this.cell.restartAfter(this.cell.restartHistory(), Duration.ZERO);
		refuse(batch, retained.reason());
	}

	/**
	 * Suspend a process that has no instance because it is waiting for a restart.
	 */
	private void releasePending(StopBatch batch) {
		NextStart next = this.cell.nextStart();
		RetainedState retained = (next != null) ? next.retained() : null;
		if (retained == null) {
			Snapshot pending = SnapshotFormat.read((next != null) ? next.state() : null);
			suspended(batch, captured(this.persistence.stateForHandover(pending), null), true);
		}
		else if (batch.canPostpone()) {
			refuse(batch, retained.reason());
		}
		else if (batch.acceptsOversized()) {
			suspended(batch, captured(fallback(), captureOversized(retained)), true);
		}
		else {
			reportLoss(retained.reason(), null);
			suspended(batch, captured(fallback(), null), true);
		}
	}

	private @Nullable Snapshot captureOversized(RetainedState retained) {
		StateCapture capture = this.cell.context.oversized.capture(this.cell, retained);
		if (capture.snapshot() == null) {
			reportLoss(capture.reason(), capture.failure());
		}
		return capture.snapshot();
	}

	private void release(Instance ended, StopBatch batch, Snapshot snapshot, @Nullable Snapshot oversized) {
		release(ended, batch, captured(snapshot, oversized));
	}

	private void release(Instance ended, StopBatch batch, CapturedState state) {
		batch.salvage().keepFinalState(this.cell, state);
		InstanceCallbacks.stopping(ended, batch.reason());
		InstanceCallbacks.destroy(ended, this.cell.type());
		suspended(batch, state, true);
	}

	private void refuse(StopBatch batch, String reason) {
		if (this.cell.endSuspending(batch, false, false)) {
			batch.refused(this.cell.id, reason);
		}
	}

	/**
	 * Return the snapshot to hand over if the current state of the instance is
	 * unserializable, or too large for the directory.
	 */
	private Snapshot fallback() {
		Snapshot persisted;
		synchronized (this.cell) {
			persisted = this.persistence.stateAfterCrash();
		}
		if (persisted != null) {
			return persisted;
		}
		// Hand over an empty snapshot if there is a periodic checkpoint, so that the
		// directory keeps that checkpoint and its reminders
		return this.persistence.canFallBackToCheckpoint() ? Snapshot.EMPTY : this.persistence.snapshot(null);
	}

	private void reportLoss(String reason, @Nullable Throwable cause) {
		SafeLog.error(SupervisorContext.logger, this.cell.context.describe(this.cell.id,
				"its state could not be handed over and is lost. The process continues from its last copy, if there is one: "
						+ reason),
				cause);
	}

	private CapturedState captured(Snapshot snapshot, @Nullable Snapshot oversized) {
		return new CapturedState(this.cell.epoch(), SnapshotFormat.write(snapshot), oversized,
				this.persistence.reminderCheckpoint(snapshot, this.instance), null);
	}

	private void suspended(StopBatch batch, CapturedState state, boolean released) {
		if (released) {
			this.cell.context.stateMonitor.forget(this.cell.id);
		}
		if (this.cell.endSuspending(batch, true, released)) {
			batch.suspended(this.cell.id, state);
		}
	}

	void stop() {
		StopReason reason = this.cell.stopReason();
		if (reason != null) {
			boolean crashed = this.instance != null && this.instance.crash() != null;
			if (this.instance != null) {
				this.instance.endStreams(reason == StopReason.STOPPED);
			}
			if (this.persistence.retainsStateWhenDisplaced(crashed)) {
				retainUnmergedState(reason);
			}
			if (this.instance != null && !crashed) {
				InstanceCallbacks.stopping(this.instance, reason);
			}
			if (this.instance != null) {
				InstanceCallbacks.destroy(this.instance, this.cell.type());
			}
		}
		CellFinalizer.terminate(this.cell, reason == StopReason.STOPPED, null);
	}

	/**
	 * Keep the state of a stopping process on this node, in two cases: this side of a
	 * network partition has lost its quorum, or another instance has replaced this one
	 * and the process can merge the two states ({@code ConflictAware}).
	 */
	private void retainUnmergedState(StopReason reason) {

		Instance up = this.cell.wasUp() ? this.instance : null;
		boolean conflictAware = up != null && up.target() instanceof ConflictAware;
		if (reason != StopReason.PARTITIONED && !(reason == StopReason.FENCED && conflictAware)) {
			return;
		}
		Snapshot snapshot = (up != null) ? export(up) : Snapshot.EMPTY;
		boolean mergeable = conflictAware && snapshot.state() != null;
		// A process that resumes on this node also needs a snapshot that has only
		// reminders
		byte[] state = (up != null) ? SnapshotFormat.write(snapshot) : pendingState();
		if (state != null && (mergeable || reason == StopReason.PARTITIONED)) {
			this.cell.context.unmergedStates.put(this.cell.id,
					new UnmergedState(this.cell.assignment(), state, mergeable));
			if (reason == StopReason.FENCED) {
				this.cell.context.notifyListener(this.cell.id,
						(listener) -> listener.unmergedStateRetained(this.cell.id));
			}
		}
	}

	private Snapshot export(Instance up) {
		StateCapture capture = StateCapture.of(up, false);
		Snapshot snapshot = capture.snapshot();
		if (snapshot == null) {
			reportLoss(capture.reason(), capture.failure());
			return Snapshot.EMPTY;
		}
		return snapshot;
	}

	private byte @Nullable [] pendingState() {
		NextStart next = this.cell.nextStart();
		RetainedState retained = (next != null) ? next.retained() : null;
		if (retained != null) {
			reportLoss(retained.reason(), null);
		}
		return (next != null && retained == null) ? next.state() : null;
	}

}
