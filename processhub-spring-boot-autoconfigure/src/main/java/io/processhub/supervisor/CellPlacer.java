/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import org.jspecify.annotations.Nullable;

import io.processhub.StopReason;
import io.processhub.supervisor.persistence.Assignment;

/**
 * Applies the activations of one start batch by creating, resuming or replacing cells.
 */
final class CellPlacer {

	private final Supervision supervision;

	private final StartBatch batch;

	private final StopBatch fenced;

	private final boolean resuming;

	/**
	 * Create a placer for one batch.
	 * @param batch the batch to notify of the outcome of each start
	 * @param fenced the batch that enforces the shutdown timeout of replaced cells, which
	 * have an older epoch
	 * @param resuming whether a suspended process resumes with any epoch, rather than
	 * only with a newer one
	 */
	CellPlacer(Supervision supervision, StartBatch batch, StopBatch fenced, boolean resuming) {
		this.supervision = supervision;
		this.batch = batch;
		this.fenced = fenced;
		this.resuming = resuming;
	}

	/**
	 * Apply an activation, unless the process already runs with the same or a newer
	 * epoch.
	 */
	void place(Activation activation) {
		this.batch.expect();
		Cell fresh = new Cell(this.supervision, activation, this.batch);
		while (true) {
			Cell current = this.supervision.cells.get(fresh.id);
			if (!activation.mayBegin() && (current == null || !continues(current, activation))) {
				this.batch.failed(fresh.id, this.supervision.unavailable(fresh.id));
				return;
			}
			if (current == null) {
				if (placeFirst(fresh)) {
					return;
				}
			}
			else if (this.resuming && current.resumeKept(activation)) {
				this.batch.started();
				return;
			}
			else if (isAhead(current, activation) && !(this.resuming && current.isSuspended())
					|| current.raiseEpoch(activation)) {
				this.batch.started();
				return;
			}
			else if (current.resume(activation, this.batch)) {
				this.supervision.startQueue.add(current);
				return;
			}
			else if (replace(current, fresh)) {
				return;
			}
		}
	}

	private boolean continues(Cell current, Activation activation) {
		return isAhead(current, activation) || current.raiseEpoch(activation);
	}

	/**
	 * Return whether the existing cell is at least as new as the activation. An
	 * activation of the primary (replica 0) always supersedes another replica, regardless
	 * of the epochs.
	 */
	private static boolean isAhead(Cell current, Activation activation) {
		Assignment assignment = current.assignment();
		boolean first = activation.replica().number() == 0 && assignment.replica() > 0;
		return assignment.epoch() >= activation.epoch() && !first;
	}

	private boolean placeFirst(Cell fresh) {
		Cell before;
		synchronized (fresh) {
			// Holding the monitor prevents a stop of the new cell until its predecessor
			// has been looked up
			if (this.supervision.cells.putIfAbsent(fresh.id, fresh) != null) {
				return false;
			}
			before = this.supervision.stopping.get(fresh.id);
		}
		queue(fresh, before);
		return true;
	}

	private boolean replace(Cell current, Cell fresh) {
		if (CellStop.stop(current, StopReason.FENCED, this.fenced, fresh)) {
			if (this.supervision.cells.replace(fresh.id, current, fresh)
					|| this.supervision.cells.putIfAbsent(fresh.id, fresh) == null) {
				queue(fresh, current);
			}
			else {
				// Another thread has registered a cell for the process first
				CellEnd.finish(fresh, false, null);
			}
			return true;
		}
		// The current cell has just terminated or begun to stop, so remove it and retry
		this.supervision.cells.remove(fresh.id, current);
		return false;
	}

	private void queue(Cell cell, @Nullable Cell before) {
		if (before == null || !before.whenGone(() -> queue(cell))) {
			cell.queue();
			this.supervision.startQueue.add(cell);
		}
	}

	private void queue(Cell cell) {
		cell.queue();
		this.supervision.startQueue.add(cell);
		this.supervision.startQueue.wake(1);
	}

}
