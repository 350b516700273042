/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import org.jspecify.annotations.Nullable;

import io.processhub.StopReason;
import io.processhub.supervisor.definition.Activation;
import io.processhub.supervisor.persistence.Assignment;

/**
 * Carries out a batch of activations, which are requests to run a process on this node,
 * by creating, resuming or replacing cells.
 */
final class CellActivator {

	private final SupervisorContext context;

	private final StartBatch batch;

	private final StopBatch fenced;

	private final boolean resuming;

	/**
	 * Create an activator for one batch.
	 * @param batch the batch to notify of the outcome of each start
	 * @param fenced the batch that enforces the shutdown timeout of replaced cells, which
	 * have an older epoch
	 * @param resuming whether a suspended process resumes with any epoch, rather than
	 * only with a newer one
	 */
	CellActivator(SupervisorContext context, StartBatch batch, StopBatch fenced, boolean resuming) {
		this.context = context;
		this.batch = batch;
		this.fenced = fenced;
		this.resuming = resuming;
	}

	/**
	 * Apply an activation, unless the process already runs with the same or a newer
	 * epoch.
	 */
	void activate(Activation activation) {
		this.batch.expect();
		Cell fresh = new Cell(this.context, activation, this.batch);
		while (true) {
			Cell current = this.context.cells.get(fresh.id);
			if (!activation.canStartInstance() && (current == null || !continues(current, activation))) {
				this.batch.failed(fresh.id, this.context.unavailable(fresh.id));
				return;
			}
			if (current == null) {
				if (registerNew(fresh)) {
					return;
				}
			}
			else if (this.resuming && current.resumeKept(activation)) {
				this.batch.started(fresh.id);
				return;
			}
			else if (isAtLeastAsNew(current, activation) && !(this.resuming && current.isSuspended())
					|| current.raiseEpoch(activation)) {
				this.batch.started(fresh.id);
				return;
			}
			else if (current.resume(activation, this.batch)) {
				this.context.startQueue.add(current);
				return;
			}
			else if (replace(current, fresh)) {
				return;
			}
		}
	}

	private boolean continues(Cell current, Activation activation) {
		return isAtLeastAsNew(current, activation) || current.raiseEpoch(activation);
	}

	/**
	 * Return whether the existing cell is at least as new as the activation. An
	 * activation of the primary (replica 0) always supersedes another replica, regardless
	 * of the epochs.
	 */
	private static boolean isAtLeastAsNew(Cell current, Activation activation) {
		Assignment assignment = current.assignment();
		boolean first = activation.replica().number() == 0 && assignment.replica() > 0;
		return assignment.epoch() >= activation.epoch() && !first;
	}

	private boolean registerNew(Cell fresh) {
		Cell before;
		synchronized (fresh) {
			// Hold the monitor until the previous cell of the process has been looked up
			// in context.stopping. Otherwise a concurrent stop of the new cell could
			// overwrite that entry
			if (this.context.cells.putIfAbsent(fresh.id, fresh) != null) {
				return false;
			}
			before = this.context.stopping.get(fresh.id);
		}
		queue(fresh, before);
		return true;
	}

	private boolean replace(Cell current, Cell fresh) {
		if (CellStop.stop(current, StopReason.FENCED, this.fenced, fresh)) {
			if (this.context.cells.replace(fresh.id, current, fresh)
					|| this.context.cells.putIfAbsent(fresh.id, fresh) == null) {
				queue(fresh, current);
			}
			else {
				// Discard the new cell, because another thread has registered a cell for
				// the process first
				CellFinalizer.terminate(fresh, false, null);
			}
			return true;
		}
		// The current cell has just terminated or begun to stop, so remove it and retry
		this.context.cells.remove(fresh.id, current);
		return false;
	}

	private void queue(Cell cell, @Nullable Cell before) {
		cell.chargeBudget();
		if (before == null || !before.whenTerminated(() -> queue(cell))) {
			cell.queue();
			this.context.startQueue.add(cell);
		}
	}

	private void queue(Cell cell) {
		cell.queue();
		this.context.startQueue.add(cell);
		this.context.startQueue.wake(1);
	}

}
