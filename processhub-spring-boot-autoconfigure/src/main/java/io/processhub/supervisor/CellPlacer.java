/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import org.jspecify.annotations.Nullable;

import io.processhub.StopReason;
import io.processhub.supervisor.persistence.Assignment;

/**
 * Puts the processes of one batch in their places.
 */
final class CellPlacer {

	private final Supervision supervision;

	private final StartBatch batch;

	private final StopBatch fenced;

	private final boolean resuming;

	/**
	 * Create a new {@code CellPlacer}.
	 * @param batch told of what becomes of the processes
	 * @param fenced watches over the end of those under an older epoch
	 * @param resuming whether a suspended process starts under any epoch, rather than
	 * under a newer one only
	 */
	CellPlacer(Supervision supervision, StartBatch batch, StopBatch fenced, boolean resuming) {
		this.supervision = supervision;
		this.batch = batch;
		this.fenced = fenced;
		this.resuming = resuming;
	}

	/**
	 * Put a process in its place, unless it is there already.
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
	 * Return whether what is here is not older than what is ordered. The first instance
	 * comes before any other, whatever their epochs are.
	 */
	private static boolean isAhead(Cell current, Activation activation) {
		Assignment assignment = current.assignment();
		boolean first = activation.replica().number() == 0 && assignment.replica() > 0;
		return assignment.epoch() >= activation.epoch() && !first;
	}

	private boolean placeFirst(Cell fresh) {
		Cell before;
		synchronized (fresh) {
			// Nobody can stop it before it is known which one it comes after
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
				// Others were quicker to take the place
				CellEnd.finish(fresh, false, null);
			}
			return true;
		}
		// It came to its end, or was told to stop, just now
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
