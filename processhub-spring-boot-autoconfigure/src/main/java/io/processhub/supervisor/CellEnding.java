/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.StopReason;
import io.processhub.supervisor.CellPhase.Phase;
import io.processhub.supervisor.persistence.Assignment;

/**
 * How a cell comes to its end, or its process to another node. Guarded by the monitor of
 * the cell.
 */
abstract sealed class CellEnding extends CellProcess permits Cell {

	private @Nullable StopBatch suspending;

	private @Nullable Ending ending;

	private @Nullable Runnable whenGone;

	CellEnding(Supervision supervision, Assigned assigned, @Nullable NextStart nextStart, Phase first) {
		super(supervision, assigned, nextStart, first);
	}

	@Nullable StopBatch suspending() {
		return this.suspending;
	}

	/**
	 * Let the process be suspended, unless it has come to that or to its end.
	 */
	boolean beginSuspending(StopBatch batch) {
		assert Thread.holdsLock(this);
		if (phase() == Phase.GONE || phase() == Phase.SUSPENDED || this.ending != null || this.suspending != null) {
			return false;
		}
		this.suspending = batch;
		return true;
	}

	/**
	 * End what was begun for a batch.
	 * @param suspended whether the process is suspended, rather than going on
	 * @param released whether its instance is gone
	 * @return {@code false} if the batch does not wait for it any more
	 */
	synchronized boolean endSuspending(StopBatch batch, boolean suspended, boolean released) {
		if (this.suspending != batch || phase() == Phase.GONE) {
			return false;
		}
		this.suspending = null;
		if (released) {
			releaseInstance();
		}
		if (suspended) {
			becomeSuspended();
		}
		return true;
	}

	@Override
	public boolean isEnding() {
		return this.ending != null;
	}

	@Override
	public boolean isStopped() {
		return stopReason() == StopReason.STOPPED;
	}

	@Nullable StopReason stopReason() {
		return (this.ending != null) ? this.ending.reason() : null;
	}

	/**
	 * Return who waits for the process to stop, or {@code null} if nobody does.
	 */
	@Nullable StopBatch stopping() {
		return (this.ending != null) ? this.ending.batch() : null;
	}

	boolean wasUp() {
		return this.ending != null && this.ending.wasUp();
	}

	boolean hasSuccessor() {
		return this.ending != null && this.ending.successor() != null;
	}

	/**
	 * Return whether a batch waits for the process to stop or to be suspended.
	 */
	boolean isEndedFor(StopBatch batch) {
		assert Thread.holdsLock(this);
		return phase() != Phase.GONE
				&& ((this.ending != null) ? this.ending.batch() == batch : this.suspending == batch);
	}

	void end(Ending how) {
		assert Thread.holdsLock(this);
		this.ending = how;
	}

	/**
	 * Let the messages go to another instance when the process ends.
	 */
	synchronized void fence() {
		if (this.ending == null) {
			this.ending = Ending.FENCED;
		}
	}

	/**
	 * Make the cell that takes the place of this one, which was to be suspended and is
	 * stuck.
	 */
	Cell replaceStuck() {
		assert Thread.holdsLock(this);
		Cell successor = new Cell(this);
		successor.inherit(takeMessages());
		this.ending = new Ending(StopReason.MIGRATED, null, successor, true);
		this.suspending = null;
		return successor;
	}

	/**
	 * Come to the end. What was put back after the others had gone to the successor
	 * follows them now: the successor may begin once this cell is gone.
	 */
	void gone() {
		assert Thread.holdsLock(this);
		CellEnding next = (this.ending != null) ? this.ending.successor() : null;
		if (next != null && next.mayHandleFor(this) && !isEmpty()) {
			List<Envelope> left = takeMessages();
			if (!next.inheritFirst(left)) {
				inherit(left);
			}
		}
		closeReminders();
		releaseCurrent();
		if (this.load.bulkhead != null) {
			this.load.bulkhead.remove((Cell) this);
		}
		becomeGone();
	}

	/**
	 * Take over the messages of the cell before.
	 * @param messages the messages, which come behind those that are here
	 */
	synchronized void inherit(List<Envelope> messages) {
		messages.forEach(this::enqueue);
	}

	/**
	 * Take over messages that were put back in the cell before.
	 * @param messages the messages, which come before those that are here
	 * @return {@code false} if this cell has come to its end too
	 */
	private synchronized boolean inheritFirst(List<Envelope> messages) {
		if (phase() == Phase.GONE) {
			return false;
		}
		List<Envelope> later = takeMessages();
		inherit(messages);
		inherit(later);
		return true;
	}

	/**
	 * Return whether messages for another cell may be handled by this one.
	 */
	boolean mayHandleFor(CellEnding other) {
		return replica().number() == 0 || replica().number() == other.replica().number();
	}

	/**
	 * Have something run when the process has come to its end.
	 * @return {@code false} if it has come already
	 */
	synchronized boolean whenGone(Runnable task) {
		if (phase() == Phase.GONE) {
			return false;
		}
		addWhenGone(task);
		return true;
	}

	/**
	 * Let a batch wait for the end of the process.
	 */
	synchronized void whenGone(StopBatch batch) {
		if (phase() != Phase.GONE) {
			addWhenGone(batch.expect());
		}
	}

	@Nullable Runnable whenGone() {
		return this.whenGone;
	}

	void addWhenGone(Runnable task) {
		assert Thread.holdsLock(this);
		Runnable before = this.whenGone;
		this.whenGone = (before == null) ? task : () -> {
			before.run();
			task.run();
		};
	}

	long shutdownMillis() {
		long millis = spec().shutdownTimeout();
		return (millis >= 0) ? millis : this.supervision.settings.shutdownTimeout().toMillis();
	}

	@Override
	public synchronized @Nullable Assignment assignmentForWrites(boolean initial) {
		if (phase() == Phase.GONE || (this.ending != null && this.ending.reason() != StopReason.SHUTDOWN)) {
			return null;
		}
		return initial ? assigned().taken() : assigned().assignment();
	}

}
