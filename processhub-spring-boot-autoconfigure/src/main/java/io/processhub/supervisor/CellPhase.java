/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import io.processhub.supervisor.definition.ProcessType;

/**
 * The layer of a {@link Cell} that implements its lifecycle as a state machine. Only the
 * methods of this class change the phase, and they are called under the monitor of the
 * cell. The initial phase is {@code BEHIND}, or {@code SUSPENDED} for the successor of a
 * stuck cell. <pre>
 * method            from                   to         when
 * queueUp           BEHIND                 QUEUED     no predecessor cell is left
 * leaveQueue        QUEUED                 STARTING   the start queue has reached the cell
 * comeUp            STARTING               UP         the instance has started
 * startAgain        STARTING, UP           STARTING   the instance ended and restarts immediately
 * backOff           STARTING, UP           WAITING    the instance ended and restarts after a backoff
 * endBackoff        WAITING                STARTING   the backoff has elapsed
 * becomeSuspended   STARTING, UP, WAITING  SUSPENDED  the process is about to move
 * queueAgain        SUSPENDED              QUEUED     the process resumes with a new instance
 * comeUpAgain       SUSPENDED              UP         the process resumes with the kept instance
 * becomeGone        all but GONE           GONE       the process has stopped, moved, failed or got stuck
 * </pre>
 */
abstract class CellPhase extends Mailbox {

	private Phase phase;

	CellPhase(SupervisorContext context, ProcessType type, Phase first) {
		super(context, type);
		this.phase = first;
	}

	final Phase phase() {
		return this.phase;
	}

	final void queueUp() {
		change(this.phase == Phase.BEHIND, Phase.QUEUED);
	}

	final void leaveQueue() {
		change(this.phase == Phase.QUEUED, Phase.STARTING);
	}

	final void comeUp() {
		change(this.phase == Phase.STARTING, Phase.UP);
	}

	final void startAgain() {
		change(this.phase == Phase.STARTING || this.phase == Phase.UP, Phase.STARTING);
	}

	final void backOff() {
		change(this.phase == Phase.STARTING || this.phase == Phase.UP, Phase.WAITING);
	}

	final void endBackoff() {
		change(this.phase == Phase.WAITING, Phase.STARTING);
	}

	final void becomeSuspended() {
		// Accept STARTING too, because the backoff may elapse just as the process is
		// being suspended
		change(this.phase == Phase.STARTING || this.phase == Phase.UP || this.phase == Phase.WAITING, Phase.SUSPENDED);
	}

	final void queueAgain() {
		change(this.phase == Phase.SUSPENDED, Phase.QUEUED);
	}

	final void comeUpAgain() {
		change(this.phase == Phase.SUSPENDED, Phase.UP);
	}

	final void becomeGone() {
		change(this.phase != Phase.GONE, Phase.GONE);
	}

	private void change(boolean possible, Phase next) {
		assert Thread.holdsLock(this);
		if (!possible) {
			throw new IllegalStateException("A process cannot go from %s to %s".formatted(this.phase, next));
		}
		this.phase = next;
	}

	/**
	 * The lifecycle phases of a cell.
	 */
	enum Phase {

		/**
		 * Waiting for a predecessor cell of the same process to terminate.
		 */
		BEHIND,

		/**
		 * Waiting in the start queue.
		 */
		QUEUED,

		/**
		 * The instance is being created and started, initially or for a restart.
		 */
		STARTING,

		/**
		 * The instance has started and handles messages.
		 */
		UP,

		/**
		 * Waiting for the backoff before a restart to elapse.
		 */
		WAITING,

		/**
		 * Suspended for a move. Messages wait until the process is resumed or evicted.
		 */
		SUSPENDED,

		/**
		 * Terminated. This phase is final.
		 */
		GONE

	}

}
