/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.directory.StoredSpec;
import io.processhub.observation.ProcessMonitor;
import io.processhub.process.ProcessStart;
import io.processhub.state.Reminders;
import io.processhub.state.Snapshot;
import io.processhub.supervisor.CellPhase.Phase;
import io.processhub.supervisor.persistence.Assignment;
import io.processhub.supervisor.persistence.CellHandle;
import io.processhub.supervisor.persistence.PersistenceContext;
import io.processhub.supervisor.persistence.StatePersistence;
import io.processhub.supervisor.persistence.StateWriter;

/**
 * The layer of a {@link Cell} that holds the assignment, the instance and the persistence
 * of the process. Guarded by the monitor of the cell, except for data that only the
 * thread with the turn uses.
 */
abstract sealed class CellProcess extends CellPhase implements CellHandle permits CellEnding {

	final String id;

	private Assigned assigned;

	private @Nullable NextStart nextStart;

	private @Nullable Instance instance;

	private @Nullable Restarts restarts;

	private final StatePersistence persistence;

	/**
	 * The batch that has requested a snapshot of the state.
	 */
	private @Nullable StateCopies copying;

	private @Nullable Reminding reminding;

	CellProcess(Supervision supervision, Assigned assigned, @Nullable NextStart nextStart, Phase first) {
		super(supervision, assigned.type(), first);
		this.id = assigned.spec().id();
		this.assigned = assigned;
		this.nextStart = nextStart;
		this.persistence = StatePersistence.of(whole(), assigned.type().states());
		this.restarts = (nextStart != null) ? supervision.recalled.take(this.id) : null;
	}

	private Cell whole() {
		return (Cell) this;
	}

	// The assignment

	Assigned assigned() {
		return this.assigned;
	}

	StoredSpec spec() {
		return this.assigned.spec();
	}

	ProcessType type() {
		return this.assigned.type();
	}

	@Override
	ProcessMonitor monitor() {
		return type().monitor();
	}

	Replica replica() {
		return this.assigned.replica();
	}

	synchronized long epoch() {
		return this.assigned.epoch();
	}

	synchronized long takenEpoch() {
		return this.assigned.takenEpoch();
	}

	synchronized Assignment assignment() {
		return this.assigned.assignment();
	}

	/**
	 * Switch to another assignment, and pass its epoch and role on to the instance.
	 */
	void assign(Assigned next) {
		assert Thread.holdsLock(this);
		this.assigned = next;
		if (this.instance != null) {
			this.instance.epoch(next.epoch());
			this.instance.role(next.replica());
		}
	}

	// The instance

	@Override
	public @Nullable Instance instance() {
		return this.instance;
	}

	Instance requiredInstance() {
		Instance current = this.instance;
		Assert.state(current != null, "There is no instance");
		return current;
	}

	synchronized boolean isRunnable() {
		return this.instance != null && this.instance.isRunnable();
	}

	synchronized boolean lacksState() {
		return this.instance != null && this.instance.lacksState();
	}

	/**
	 * Return the application's object, or {@code null} unless the process is up.
	 */
	synchronized @Nullable Object target() {
		return (phase() == Phase.UP && this.instance != null) ? this.instance.target() : null;
	}

	void closeInstance() {
		if (this.instance != null) {
			this.instance.close();
		}
	}

	/**
	 * Drop the reference to an instance that a suspension has destroyed.
	 */
	void releaseInstance() {
		assert Thread.holdsLock(this);
		cancelPause();
		this.instance = null;
		closeReminders();
	}

	/**
	 * Return the data for the next start, or {@code null} if the process is up.
	 */
	@Nullable NextStart nextStart() {
		return this.nextStart;
	}

	synchronized void startNext(NextStart next) {
		this.nextStart = next;
	}

	/**
	 * Remove and return the batch that waits for the start, so that it is notified only
	 * once. Called under the monitor.
	 * @return the batch, or {@code null} if none is waiting
	 */
	@Nullable StartBatch takeStartBatch() {
		assert Thread.holdsLock(this);
		return (this.nextStart != null) ? this.nextStart.takeBatch() : null;
	}

	boolean isStartedFor(StartBatch batch) {
		return this.nextStart != null && this.nextStart.isAwaitedBy(batch);
	}

	/**
	 * Reset the assignment, the restart history and the next start from an activation.
	 */
	void beginAnew(Activation activation, StartBatch batch) {
		assert Thread.holdsLock(this);
		this.assigned = Assigned.of(activation);
		this.restarts = null;
		this.nextStart = NextStart.of(activation, batch);
	}

	/**
	 * Create the next instance, which starts from a snapshot. Called under the monitor.
	 */
	Instance beginInstance(ProcessStart cause, Snapshot state) {
		assert Thread.holdsLock(this);
		Instance made = new Instance(whole(), spec(), this.assigned.epoch(), replica().role(), cause);
		this.instance = made;
		this.persistence.onStart(state);
		return made;
	}

	/**
	 * Record that the instance has started. Called under the monitor.
	 */
	void instanceIsUp() {
		assert Thread.holdsLock(this);
		comeUp();
		this.nextStart = null;
		listenToReminders();
	}

	/**
	 * Discard the instance that has ended, and prepare the start of the next one.
	 * @param counted the restart history, including this restart
	 * @param pause the backoff before the restart
	 * @return whether the caller must call {@link Cell#endPause} after the backoff
	 */
	synchronized boolean restartAfter(Restarts counted, Duration pause) {
		if (phase() == Phase.GONE) {
			return false;
		}
		this.instance = null;
		Snapshot persisted = this.persistence.stateAfterCrash();
		if (persisted != null) {
			this.nextStart = NextStart.again(this.nextStart, persisted);
		}
		this.persistence.onStateChanged();
		this.restarts = counted;
		if (pause.isZero() || pause.isNegative()) {
			startAgain();
			return false;
		}
		backOff();
		return true;
	}

	void cancelPause() {
		if (this.restarts != null) {
			this.restarts.cancelPending();
		}
	}

	@Nullable Restarts restarts() {
		return this.restarts;
	}

	/**
	 * Return the restart history, whose total includes restarts on other nodes.
	 */
	Restarts restartsSoFar() {
		return (this.restarts != null) ? this.restarts : new Restarts(this.assigned.restarts());
	}

	// State

	StatePersistence persistence() {
		return this.persistence;
	}

	@Override
	public String id() {
		return this.id;
	}

	@Override
	public PersistenceContext persistenceContext() {
		return this.supervision.persistence;
	}

	@Override
	public StateWriter stateWriter() {
		return this.supervision.listener.stateWriter(type());
	}

	@Override
	public Reminders reminders() {
		return (this.reminding != null) ? this.reminding.reminders() : Reminders.NONE;
	}

	@Override
	public void restoreReminders(Reminders reminders) {
		if (this.reminding != null || !reminders.isEmpty()) {
			reminding().restore(reminders);
		}
	}

	/**
	 * Return the reminder scheduler, creating it if necessary. Called under the monitor.
	 */
	Reminding reminding() {
		Reminding current = this.reminding;
		if (current == null) {
			current = new Reminding(whole());
			this.reminding = current;
			if (phase() == Phase.UP) {
				current.listen();
			}
		}
		return current;
	}

	void listenToReminders() {
		if (this.reminding != null) {
			this.reminding.listen();
		}
	}

	void closeReminders() {
		if (this.reminding != null) {
			this.reminding.close();
		}
	}

	/**
	 * Request a snapshot of the state for a batch. Called under the monitor.
	 */
	void copyFor(StateCopies copies) {
		assert Thread.holdsLock(this);
		this.copying = copies;
	}

	boolean isToBeCopied() {
		return this.copying != null;
	}

	/**
	 * Remove and return the batch that has requested a snapshot. The caller takes the
	 * snapshot next.
	 */
	@Nullable StateCopies takeCopying() {
		StateCopies copies = this.copying;
		this.copying = null;
		this.persistence.onCopying();
		return copies;
	}

	/**
	 * Return the number of replies and sent messages that are buffered until the state
	 * has been persisted.
	 */
	synchronized int heldAnswers() {
		return this.persistence.bufferedOutput();
	}

}
