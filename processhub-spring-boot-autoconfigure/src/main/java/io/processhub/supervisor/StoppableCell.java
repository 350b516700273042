/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.StopReason;
import io.processhub.supervisor.CellPhase.Phase;
import io.processhub.supervisor.definition.CellDescriptor;
import io.processhub.supervisor.persistence.Assignment;

/**
 * The superclass of {@link Cell} that tracks requests to suspend or stop the process.
 * Guarded by the monitor of the cell.
 */
abstract sealed class StoppableCell extends CellProcess permits Cell {

	private @Nullable StopBatch suspendBatch;

	private @Nullable StopRequest stopRequest;

	private @Nullable Runnable whenTerminated;

	StoppableCell(SupervisorContext context, CellDescriptor descriptor, @Nullable NextStart nextStart, Phase first) {
		super(context, descriptor, nextStart, first);
	}

	@Nullable StopBatch suspendBatch() {
		return this.suspendBatch;
	}

	/**
	 * Register a request to suspend the process, unless it is already being suspended,
	 * suspended, stopping or terminated.
	 */
	boolean beginSuspending(StopBatch batch) {
		assert Thread.holdsLock(this);
		if (phase() == Phase.GONE || phase() == Phase.SUSPENDED || this.stopRequest != null
				|| this.suspendBatch != null) {
			return false;
		}
		this.suspendBatch = batch;
		return true;
	}

	/**
	 * Complete or cancel the suspension that a batch has requested.
	 * @param suspended whether the process is suspended now, or keeps running
	 * @param released whether the instance has been destroyed
	 * @return {@code false} if the request of the batch is no longer pending
	 */
	synchronized boolean endSuspending(StopBatch batch, boolean suspended, boolean released) {
		if (this.suspendBatch != batch || phase() == Phase.GONE) {
			return false;
		}
		this.suspendBatch = null;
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
		return this.stopRequest != null;
	}

	@Override
	public boolean isStopped() {
		return stopReason() == StopReason.STOPPED;
	}

	@Nullable StopReason stopReason() {
		return (this.stopRequest != null) ? this.stopRequest.reason() : null;
	}

	/**
	 * Return the batch that waits for the process to stop, or {@code null} if none does.
	 */
	@Nullable StopBatch stopBatch() {
		return (this.stopRequest != null) ? this.stopRequest.batch() : null;
	}

	boolean wasUp() {
		return this.stopRequest != null && this.stopRequest.wasUp();
	}

	boolean hasSuccessor() {
		return this.stopRequest != null && this.stopRequest.successor() != null;
	}

	/**
	 * Return whether a batch waits for the process to stop or to be suspended.
	 */
	boolean isAwaitedBy(StopBatch batch) {
		assert Thread.holdsLock(this);
		return phase() != Phase.GONE
				&& ((this.stopRequest != null) ? this.stopRequest.batch() == batch : this.suspendBatch == batch);
	}

	/**
	 * Return whether a requested suspension waits for the instance, and not for a write.
	 */
	synchronized boolean isAwaitingApplicationCode(long requestedBefore) {
		return this.suspendBatch != null && this.suspendBatch.createdAt() - requestedBefore < 0
				&& !persistence().isWriting();
	}

	void requestStop(StopRequest request) {
		assert Thread.holdsLock(this);
		this.stopRequest = request;
	}

	/**
	 * Mark the process as fenced, so that its messages are forwarded to another instance
	 * when the cell terminates. Does nothing if a stop has already been requested.
	 */
	synchronized void fence() {
		if (this.stopRequest == null) {
			this.stopRequest = StopRequest.FENCED;
		}
	}

	/**
	 * Create a new cell to replace this one, whose instance got stuck while it was being
	 * suspended. The new cell takes over the queued messages.
	 */
	Cell replaceStuck() {
		assert Thread.holdsLock(this);
		Cell successor = new Cell(this);
		successor.inherit(takeMessages());
		this.stopRequest = new StopRequest(StopReason.MIGRATED, null, successor, true);
		this.suspendBatch = null;
		return successor;
	}

	/**
	 * Move the cell to the phase {@code GONE}, and pass any remaining messages to the
	 * cell that replaces it. That successor has already taken over the mailbox, but a
	 * message may have been put back since. Such a message must be transferred now,
	 * because the successor may start as soon as this cell has terminated.
	 */
	void markTerminated() {
		assert Thread.holdsLock(this);
		StoppableCell next = (this.stopRequest != null) ? this.stopRequest.successor() : null;
		if (next != null && next.mayHandleFor(this) && !isEmpty()) {
			List<Envelope> remaining = takeMessages();
			if (!next.inheritFirst(remaining)) {
				inherit(remaining);
			}
		}
		closeReminders();
		releaseCurrent();
		if (this.load.bulkhead != null) {
			this.load.bulkhead.remove((Cell) this);
		}
		releaseBudget();
		becomeGone();
	}

	/**
	 * Append the messages of the predecessor cell to the mailbox.
	 */
	synchronized void inherit(List<Envelope> messages) {
		messages.forEach(this::enqueue);
	}

	/**
	 * Insert the remaining messages of the cell that this one replaces at the head of the
	 * mailbox, because they are older than the messages that are already queued.
	 * @return {@code false} if this cell has terminated too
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
	 * Return whether this cell may handle the messages of another cell. The primary
	 * (replica 0) may handle those of any replica.
	 */
	boolean mayHandleFor(StoppableCell other) {
		return replica().number() == 0 || replica().number() == other.replica().number();
	}

	/**
	 * Register a task to run when the cell has terminated.
	 * @return {@code false} if the cell has already terminated, in which case the task is
	 * not run
	 */
	synchronized boolean whenTerminated(Runnable task) {
		if (phase() == Phase.GONE) {
			return false;
		}
		addTerminationCallback(task);
		return true;
	}

	/**
	 * Make a batch wait until the cell has terminated.
	 */
	synchronized void whenTerminated(StopBatch batch) {
		if (phase() != Phase.GONE) {
			addTerminationCallback(batch.expect());
		}
	}

	@Nullable Runnable whenTerminated() {
		return this.whenTerminated;
	}

	void addTerminationCallback(Runnable task) {
		assert Thread.holdsLock(this);
		Runnable before = this.whenTerminated;
		this.whenTerminated = (before == null) ? task : () -> {
			before.run();
			task.run();
		};
	}

	long shutdownMillis() {
		long millis = spec().shutdownTimeout();
		return (millis >= 0) ? millis : this.context.settings.shutdownTimeout().toMillis();
	}

	@Override
	public synchronized @Nullable Assignment assignmentForWrites(boolean initial) {
		if (phase() == Phase.GONE || (this.stopRequest != null && this.stopRequest.reason() != StopReason.SHUTDOWN)) {
			return null;
		}
		return initial ? descriptor().initialAssignment() : descriptor().assignment();
	}

}
