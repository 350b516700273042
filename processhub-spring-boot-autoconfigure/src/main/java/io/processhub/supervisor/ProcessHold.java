/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import org.jspecify.annotations.Nullable;

import io.processhub.StopReason;

/**
 * Keeps a process on this node while other threads work on its behalf. A hold has the
 * {@link Turn} of the process, so a move or a stop waits for the hold as it does for a
 * handler.
 */
public final class ProcessHold {

	private final Cell cell;

	private final Turn turn;

	private final Object instance;

	private ProcessHold(Cell cell, Turn turn, Object instance) {
		this.cell = cell;
		this.turn = turn;
		this.instance = instance;
	}

	static @Nullable ProcessHold acquire(Cell cell, Runnable interruption, Runnable retry) {
		synchronized (cell) {
			Turn turn = cell.claimIdleTurn();
			if (turn == null) {
				Turn other = cell.turn();
				if (other != null) {
					other.whenReleased(retry);
				}
				return null;
			}
			turn.onInterrupt(interruption);
			turn.whenContended(retry);
			return new ProcessHold(cell, turn, cell.requiredInstance().requiredTarget());
		}
	}

	public Object instance() {
		return this.instance;
	}

	public long epoch() {
		return this.cell.epoch();
	}

	/**
	 * Return whether further work may begin. Otherwise the holder must finish its work
	 * and release this hold.
	 */
	public boolean allowsWork() {
		return this.cell.context.pauseDetector.mayHandleMessages(this.cell.context.scheduler.nanoTime())
				&& this.cell.isUndisturbed();
	}

	/**
	 * Return whether the process has terminated without waiting for this hold.
	 */
	public boolean isLost() {
		return this.turn.isLost();
	}

	/**
	 * Return whether the application has stopped the process.
	 */
	public boolean isStopped() {
		synchronized (this.cell) {
			return this.cell.isEnding() && this.cell.stopReason() == StopReason.STOPPED;
		}
	}

	public void release() {
		this.cell.update(() -> {
			this.cell.recordActivity(this.cell.context.scheduler.nanoTime());
			this.cell.releaseTurn(this.turn);
		});
	}

}
