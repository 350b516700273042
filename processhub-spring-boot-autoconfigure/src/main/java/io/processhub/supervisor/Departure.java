/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.StopReason;
import io.processhub.process.ConflictAware;
import io.processhub.supervisor.Callbacks.Taken;
import io.processhub.supervisor.StopBatch.Keep;
import io.processhub.supervisor.state.Checkpoint;

/**
 * The end of an instance that was asked for, by the thread that has the turn: the process
 * is to move, or to stop.
 */
final class Departure {

	private final Cell cell;

	private final @Nullable Instance instance;

	Departure(Cell cell) {
		this.cell = cell;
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
		Taken taken = withState ? Callbacks.take(running, "its state could not be handed over, so it stays here")
				: new Taken(null);
		if (taken != null) {
			suspended(batch, withState ? this.cell.handover(taken.state()) : null, false);
		}
		else if (this.cell.endSuspending(batch, false, false)) {
			batch.gone();
		}
	}

	private void release(StopBatch batch) {
		byte[] state;
		if (this.instance != null) {
			this.instance.endStreams(false);
			Taken taken = Callbacks.takeLast(this.instance);
			// The directory has the last copy, and the reminders with it
			state = (taken == null && this.cell.type().isCopied()) ? null
					: this.cell.handover((taken != null) ? taken.state() : null);
			Callbacks.stopping(this.instance, batch.reason());
			Callbacks.destroy(this.instance, this.cell.type());
		}
		else {
			NextStart next = this.cell.nextStart();
			byte[] last = (next != null) ? next.state() : null;
			state = (this.cell.saving() != null) ? last : this.cell.handover(Checkpoint.of(last).state());
		}
		suspended(batch, state, true);
	}

	private void suspended(StopBatch batch, byte @Nullable [] state, boolean released) {
		// From then on it may be resumed under another epoch
		Suspended left = new Suspended(this.cell.epoch(), state);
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
			if (!crashed || this.cell.saving() == null) {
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
		if (this.cell.type().form() != null) {
			// The next instance finds it in the store
			return;
		}
		Instance up = this.cell.wasUp() ? this.instance : null;
		boolean mergeable = up != null && up.target() instanceof ConflictAware;
		if (reason != StopReason.PARTITIONED && !(reason == StopReason.FENCED && mergeable)) {
			return;
		}
		Supplier<byte @Nullable []> state = null;
		if (up != null) {
			Supplier<byte @Nullable []> exported = Callbacks.exportLater(up);
			state = (exported != null) ? () -> this.cell.handover(exported.get()) : null;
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
