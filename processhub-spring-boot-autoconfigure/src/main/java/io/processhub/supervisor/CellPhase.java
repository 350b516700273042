/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

/**
 * The life of a process on a node, from phase to phase. The methods here are the only
 * ones that change the phase, and are called under the monitor of the cell. It begins
 * with {@code BEHIND}, or with {@code SUSPENDED} if it takes the place of a stuck one.
 *
 * <pre>
 * method            from                   to         when
 * queueUp           BEHIND                 QUEUED     no other cell of the process is left
 * leaveQueue        QUEUED                 STARTING   it is its turn
 * comeUp            STARTING               UP         the instance has started
 * startAgain        STARTING, UP           STARTING   the instance ended, and is replaced at once
 * backOff           STARTING, UP           WAITING    the instance ended, and is replaced later
 * endBackoff        WAITING                STARTING   the time of the backoff is over
 * becomeSuspended   STARTING, UP, WAITING  SUSPENDED  the process is about to move
 * queueAgain        SUSPENDED              QUEUED     it is resumed with a new instance
 * comeUpAgain       SUSPENDED              UP         it is resumed with the instance that was kept
 * becomeGone        all but GONE           GONE       it has stopped, moved, failed or got stuck
 * </pre>
 */
abstract class CellPhase extends Mailbox {

	private Phase phase;

	CellPhase(Supervision supervision, ProcessType type, Phase first) {
		super(supervision, type);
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
		// STARTING if the backoff ends just when the process is suspended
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
	 * Where a process is on its way.
	 */
	enum Phase {

		/**
		 * Behind another cell of the same process, which has not ended yet.
		 */
		BEHIND,

		/**
		 * In the queue of those that are to be started.
		 */
		QUEUED,

		/**
		 * Its instance is being made and started, for the first time or again.
		 */
		STARTING,

		/**
		 * Its instance handles messages.
		 */
		UP,

		/**
		 * Between a crash and the restart.
		 */
		WAITING,

		/**
		 * On the move: messages wait until it is resumed here or evicted.
		 */
		SUSPENDED,

		/**
		 * At its end: the cell never comes back.
		 */
		GONE

	}

}
