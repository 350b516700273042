/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.state.Reminders;
import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.state.UnreadableStateException;
import io.processhub.supervisor.CellPhase.Phase;
import io.processhub.supervisor.definition.Replica;
import io.processhub.supervisor.persistence.Assignment;

/**
 * Starts the next instance of a cell. Used by the thread that has the turn.
 */
final class InstanceStarter {

	private final Cell cell;

	private final SupervisorContext context;

	InstanceStarter(Cell cell) {
		this.cell = cell;
		this.context = cell.context;
	}

	void run() {
		if (this.cell.mustTakeRowAgain()) {
			RestartHandler.restartFromSavedState(this.cell, Duration.ZERO);
			return;
		}
		UnmergedState unmerged = takeUnmergedState();
		byte[] unmergedState = (unmerged != null) ? unmerged.state() : null;
		Instance instance;
		Snapshot saved;
		RetainedState retained;
		Replica replica;
		Reminders reminders;
		synchronized (this.cell) {
			NextStart next = this.cell.nextStart();
			Assert.state(next != null, "The process is up already");
			if (unmergedState != null) {
				next.replaceState(unmergedState);
			}
			Snapshot oversized = this.context.oversized.take(this.cell.id, this.cell.assignment().token());
			if (oversized != null && !next.isLoaded()) {
				next.replaceWithOversized(oversized);
			}
			saved = SnapshotFormat.read(next.state());
			retained = next.retained();
			instance = this.cell.beginInstance(next.cause(), saved);
			reminders = this.cell.reminders();
			replica = this.cell.replica();
			StopBatch suspending = this.cell.suspendBatch();
			if (this.cell.isEnding() || (suspending != null && suspending.closesImmediately())) {
				instance.close();
			}
		}
		Throwable error = InstanceCallbacks.start(instance, this.cell.type(), saved.state(), retained,
				replica.notifiedOfRole() ? replica.role() : null);
		if (error == null) {
			ReminderScheduler.followCode(instance, reminders);
		}
		StartBatch batch = null;
		boolean lost;
		synchronized (this.cell) {
			if (error != null) {
				instance.close();
			}
			lost = this.cell.phase() == Phase.GONE;
			if (!lost) {
				batch = this.cell.takeStartBatch();
				if (error == null) {
					this.cell.markInstanceUp();
				}
			}
		}
		if (lost) {
			// The cell was abandoned while the instance was starting, and its StartBatch
			// already has the result. Destroy the instance without reporting again
			InstanceCallbacks.destroy(instance, this.cell.type());
		}
		else if (error != null) {
			StartBatch waiting = batch;
			InstanceDisposal.run(instance, null, () -> failed(instance, error, waiting, unmerged != null));
		}
		else {
			started(instance, batch);
		}
	}

	/**
	 * Take the state that the previous instance left on this node when it was stopped for
	 * lack of a quorum, provided that the process has not run elsewhere since.
	 */
	private @Nullable UnmergedState takeUnmergedState() {
		UnmergedState unmerged = this.context.unmergedStates.get(this.cell.id);
		if (unmerged == null) {
			return null;
		}
		synchronized (this.cell) {
			NextStart next = this.cell.nextStart();
			if (next != null && next.isLoaded()) {
				this.context.unmergedStates.remove(this.cell.id, unmerged);
				return null;
			}
		}
		Assignment assignment = this.cell.assignment();
		boolean same = assignment.token() != 0 && unmerged.assignment().token() == assignment.token()
				&& unmerged.assignment().replica() == assignment.replica();
		return (same && this.context.unmergedStates.remove(this.cell.id, unmerged)) ? unmerged : null;
	}

	private void started(Instance instance, @Nullable StartBatch batch) {
		this.cell.persistence().onStateChanged();
		this.cell.recordActivity(this.context.scheduler.nanoTime());
		RestartHistory restarts = this.cell.restarts();
		if (batch != null) {
			batch.started(this.cell.id);
		}
		else if (restarts != null) {
			int total = restarts.total();
			this.cell.type().monitor().restarted();
			this.context.notifyListener(this.cell.id,
					(listener) -> listener.restarted(this.cell.id, instance.epoch(), total));
		}
		this.context.notifyListener(this.cell.id, (listener) -> listener.instanceStarted(this.cell.id));
	}

	/**
	 * Restart or terminate a process whose instance has failed to start.
	 * @param ownState whether the instance was to start with a state that exists only on
	 * this node
	 */
	private void failed(Instance instance, Throwable error, @Nullable StartBatch batch, boolean ownState) {
		boolean unreadable = batch != null && batch.isStateKept() && !ownState
				&& error instanceof UnreadableStateException;
		if (batch == null || (batch.restartsOnFailure() && !unreadable)) {
			new RestartHandler(this.cell, instance).handleStartFailure(error);
			if (batch != null) {
				batch.started(this.cell.id);
			}
			return;
		}
		if (batch.isOnTrial() || unreadable) {
			// The process continues elsewhere. Mark the cell as fenced, so that its
			// waiting messages are forwarded there instead of failing
			this.cell.fence();
		}
		boolean ended = CellFinalizer.terminate(this.cell, false, null);
		batch.failed(this.cell.id, ended ? error : this.context.unavailable(this.cell.id));
	}

}
