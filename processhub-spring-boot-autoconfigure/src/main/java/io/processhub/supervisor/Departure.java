/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.StopReason;
import io.processhub.process.ConflictAware;
import io.processhub.state.EncodedState;
import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.supervisor.StopBatch.Keep;
import io.processhub.supervisor.persistence.StatePersistence;

/**
 * The end of an instance that was asked for, by the thread that has the turn: the process
 * is to move, or to stop.
 */
final class Departure {

	private final Cell cell;

	private final StatePersistence persistence;

	private final @Nullable Instance instance;

	Departure(Cell cell) {
		this.cell = cell;
		this.persistence = cell.persistence();
		this.instance = cell.instance();
	}

	/**
	 * Suspend the process.
	 */
	void suspend() {
		StopBatch batch;
		boolean ending;
		synchronized (this.cell) {
			batch = this.cell.suspending();
			if (batch == null) {
				// It was told to go on just now
				return;
			}
			ending = batch.keep() == Keep.STATE || this.instance == null || this.instance.isClosed();
			if (!ending && this.instance != null && this.instance.isRunnable()) {
				// It has come up after it was told to be suspended
				this.instance.close();
			}
		}
		if (this.instance == null || ending) {
			release(batch);
		}
		else if (!this.instance.isRunnable()) {
			pause(this.instance, batch);
		}
		else {
			batch.watchNow(this.cell);
		}
	}

	/**
	 * Keep the instance as it is.
	 */
	private void pause(Instance running, StopBatch batch) {
		boolean withState = batch.keep() != Keep.INSTANCE;
		Snapshot taken = withState ? Callbacks.take(running, "its state could not be handed over, so it stays here")
				: Snapshot.EMPTY;
		if (taken != null) {
			suspended(batch, taken, false);
		}
		else if (this.cell.endSuspending(batch, false, false)) {
			batch.gone();
		}
	}

	private void release(StopBatch batch) {
		Snapshot snapshot;
		if (this.instance != null) {
			this.instance.endStreams(false);
			snapshot = Callbacks.takeLast(this.instance);
			if (snapshot == null) {
				// An empty handover leaves the checkpoint and its reminders in place
				snapshot = this.persistence.canFallBackToCheckpoint() ? Snapshot.EMPTY
						: this.persistence.snapshot(null);
			}
			Callbacks.stopping(this.instance, batch.reason());
			Callbacks.destroy(this.instance, this.cell.type());
		}
		else {
			NextStart next = this.cell.nextStart();
			snapshot = this.persistence.stateForHandover(SnapshotFormat.read((next != null) ? next.state() : null));
		}
		suspended(batch, snapshot, true);
	}

	private void suspended(StopBatch batch, Snapshot snapshot, boolean released) {
		// From then on it may be resumed under another epoch
		Suspended left = new Suspended(this.cell.epoch(), SnapshotFormat.write(snapshot));
		if (this.cell.endSuspending(batch, true, released)) {
			batch.suspended(this.cell.id, left);
		}
	}

	/**
	 * Stop the process.
	 */
	void stop() {
		StopReason reason = this.cell.stopReason();
		if (reason != null) {
			boolean crashed = this.instance != null && this.instance.crash() != null;
			if (this.instance != null) {
				this.instance.endStreams(reason == StopReason.STOPPED);
			}
			if (this.persistence.retainsStateWhenDisplaced(crashed)) {
				leaveState(reason);
			}
			if (this.instance != null && !crashed) {
				Callbacks.stopping(this.instance, reason);
			}
			if (this.instance != null) {
				Callbacks.destroy(this.instance, this.cell.type());
			}
		}
		CellEnd.finish(this.cell, reason == StopReason.STOPPED, null);
	}

	/**
	 * Keep the state of a process that is stopped because of what goes on between the
	 * sides of the cluster.
	 */
	private void leaveState(StopReason reason) {

		Instance up = this.cell.wasUp() ? this.instance : null;
		boolean mergeable = up != null && up.target() instanceof ConflictAware;
		if (reason != StopReason.PARTITIONED && !(reason == StopReason.FENCED && mergeable)) {
			return;
		}
		Supplier<byte @Nullable []> state = null;
		if (up != null) {
			Supplier<@Nullable EncodedState> exported = Callbacks.exportLater(up);
			state = (exported != null) ? () -> SnapshotFormat.write(this.persistence.snapshot(exported.get())) : null;
		}
		else {
			NextStart next = this.cell.nextStart();
			byte[] last = (next != null) ? next.state() : null;
			state = (last != null) ? () -> last : null;
		}
		if (state != null) {
			this.cell.supervision.left.put(this.cell.id, new UnmergedState(this.cell.assignment(), state, mergeable));
			if (reason == StopReason.FENCED) {
				this.cell.supervision.tell(this.cell.id, (listener) -> listener.leftState(this.cell.id));
			}
		}
	}

}
