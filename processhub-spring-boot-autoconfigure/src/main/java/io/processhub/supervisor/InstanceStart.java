/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.state.UnopenedStateException;
import io.processhub.supervisor.CellPhase.Phase;
import io.processhub.supervisor.persistence.Assignment;

/**
 * Starts the next instance of a cell. Used by the thread that has the turn.
 */
final class InstanceStart {

	private final Cell cell;

	private final Supervision supervision;

	InstanceStart(Cell cell) {
		this.cell = cell;
		this.supervision = cell.supervision;
	}

	void run() {
		UnmergedState left = takeLeftState();
		byte[] leftState = (left != null) ? left.state() : null;
		Instance instance;
		Snapshot saved;
		RetainedState retained;
		Replica replica;
		synchronized (this.cell) {
			NextStart next = this.cell.nextStart();
			Assert.state(next != null, "The process is up already");
			if (leftState != null) {
				next.replaceState(leftState);
			}
			Snapshot oversized = this.supervision.oversized.take(this.cell.id, this.cell.assignment().token());
			if (oversized != null && !next.isTaken()) {
				next.replaceWithOversized(oversized);
			}
			saved = SnapshotFormat.read(next.state());
			retained = next.retained();
			instance = this.cell.beginInstance(next.cause(), saved);
			replica = this.cell.replica();
			StopBatch suspending = this.cell.suspending();
			if (this.cell.isEnding() || (suspending != null && suspending.closesAtOnce())) {
				instance.close();
			}
		}
		Throwable error = Callbacks.start(instance, this.cell.type(), saved.state(), retained,
				replica.told() ? replica.role() : null);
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
					this.cell.instanceIsUp();
				}
			}
		}
		if (lost) {
			// The cell was abandoned during the start, and its batch has already been
			// notified
			Callbacks.destroy(instance, this.cell.type());
		}
		else if (error != null) {
			failed(instance, error, batch, left != null);
		}
		else {
			started(instance, batch);
		}
	}

	/**
	 * Take the state that the previous instance left on this node when it was stopped for
	 * lack of a quorum, provided that the process has not run elsewhere since.
	 */
	private @Nullable UnmergedState takeLeftState() {
		UnmergedState left = this.supervision.left.get(this.cell.id);
		if (left == null) {
			return null;
		}
		synchronized (this.cell) {
			NextStart next = this.cell.nextStart();
			if (next != null && next.isTaken()) {
				this.supervision.left.remove(this.cell.id, left);
				return null;
			}
		}
		Assignment assignment = this.cell.assignment();
		boolean same = assignment.token() != 0 && left.assignment().token() == assignment.token()
				&& left.assignment().replica() == assignment.replica();
		return (same && this.supervision.left.remove(this.cell.id, left)) ? left : null;
	}

	private void started(Instance instance, @Nullable StartBatch batch) {
		this.cell.persistence().onStateChanged();
		this.cell.needed(this.supervision.scheduler.nanoTime());
		Restarts restarts = this.cell.restarts();
		if (batch != null) {
			batch.started();
		}
		else if (restarts != null) {
			int total = restarts.total();
			this.cell.type().monitor().restarted();
			this.supervision.tell(this.cell.id,
					(listener) -> listener.restarted(this.cell.id, instance.epoch(), total));
		}
	}

	/**
	 * Restart or terminate a process whose instance has failed to start.
	 * @param ownState whether the instance was to start with a state that exists only on
	 * this node
	 */
	private void failed(Instance instance, Throwable error, @Nullable StartBatch batch, boolean ownState) {
		Callbacks.destroy(instance, this.cell.type());
		boolean unopened = batch != null && batch.isStateKept() && !ownState && error instanceof UnopenedStateException;
		if (batch == null || (batch.isPersistent() && !unopened)) {
			new InstanceEnd(this.cell, instance).failedToStart(error);
			if (batch != null) {
				batch.started();
			}
			return;
		}
		if (batch.isOnTrial() || unopened) {
			// Fence the cell so that its messages are forwarded to the instance that runs
			// instead
			this.cell.fence();
		}
		boolean ended = CellEnd.finish(this.cell, false, null);
		batch.failed(this.cell.id, ended ? error : this.supervision.unavailable(this.cell.id));
	}

}
