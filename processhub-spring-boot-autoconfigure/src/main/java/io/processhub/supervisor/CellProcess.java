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
 * What is known of the process in a cell: its assignment, its instance, and what is saved
 * of it. Guarded by the monitor of the cell, but for what the thread alone needs that has
 * the turn.
 */
abstract sealed class CellProcess extends CellPhase implements CellHandle permits CellEnding {

	final String id;

	private Assigned assigned;

	private @Nullable NextStart nextStart;

	private @Nullable Instance instance;

	private @Nullable Restarts restarts;

	private final StatePersistence persistence;

	/**
	 * Who waits for a copy of the state.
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
	 * Go on under another assignment, with the instance if there is one.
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
	 * Return the instance of a process that is up.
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
	 * Forget the instance, which is suspended and gone.
	 */
	void releaseInstance() {
		assert Thread.holdsLock(this);
		cancelPause();
		this.instance = null;
		closeReminders();
	}

	/**
	 * Return how the process starts next, or {@code null} if it is up.
	 */
	@Nullable NextStart nextStart() {
		return this.nextStart;
	}

	synchronized void startNext(NextStart next) {
		this.nextStart = next;
	}

	/**
	 * Return who is to be told what comes of the start: one is told once. Called under
	 * the monitor.
	 * @return the batch, or {@code null} if nobody waits for it, or no more
	 */
	@Nullable StartBatch takeStartBatch() {
		assert Thread.holdsLock(this);
		return (this.nextStart != null) ? this.nextStart.takeBatch() : null;
	}

	boolean isStartedFor(StartBatch batch) {
		return this.nextStart != null && this.nextStart.isAwaitedBy(batch);
	}

	/**
	 * Begin anew with what was ordered.
	 */
	void beginAnew(Activation activation, StartBatch batch) {
		assert Thread.holdsLock(this);
		this.assigned = Assigned.of(activation);
		this.restarts = null;
		this.nextStart = NextStart.of(activation, batch);
	}

	/**
	 * Make an instance that begins with a state. Called under the monitor.
	 */
	Instance beginInstance(ProcessStart cause, Snapshot state) {
		assert Thread.holdsLock(this);
		Instance made = new Instance(whole(), spec(), this.assigned.epoch(), replica().role(), cause);
		this.instance = made;
		this.persistence.onStart(state);
		return made;
	}

	/**
	 * Note that the instance has started. Called under the monitor.
	 */
	void instanceIsUp() {
		assert Thread.holdsLock(this);
		comeUp();
		this.nextStart = null;
		listenToReminders();
	}

	/**
	 * Go on without the instance, which has ended, to the next one.
	 * @param counted the restarts, with this one
	 * @param pause how long to wait before
	 * @return whether {@link #endPause} is to be called after that time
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
	 * Return the restarts so far, on whichever node.
	 */
	Restarts restartsSoFar() {
		return (this.restarts != null) ? this.restarts : new Restarts(this.assigned.restarts());
	}

	// States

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
	 * Return what delivers the reminders. Called under the monitor.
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
	 * Have the state copied. Called under the monitor.
	 */
	void copyFor(StateCopies copies) {
		assert Thread.holdsLock(this);
		this.copying = copies;
	}

	boolean isToBeCopied() {
		return this.copying != null;
	}

	/**
	 * Return who waits for a copy of the state, which is taken now.
	 */
	@Nullable StateCopies takeCopying() {
		StateCopies copies = this.copying;
		this.copying = null;
		this.persistence.onCopying();
		return copies;
	}

	/**
	 * Return how many answers wait for a state to be saved.
	 */
	synchronized int heldAnswers() {
		return this.persistence.bufferedOutput();
	}

}
