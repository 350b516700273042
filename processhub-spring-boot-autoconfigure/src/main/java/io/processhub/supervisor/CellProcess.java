/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.HubNode;
import io.processhub.directory.StoredSpec;
import io.processhub.observation.ProcessMonitor;
import io.processhub.process.ProcessStart;
import io.processhub.state.EncodedState;
import io.processhub.state.ProcessResult;
import io.processhub.state.Projection;
import io.processhub.state.Reminders;
import io.processhub.state.Snapshot;
import io.processhub.supervisor.CellPhase.Phase;
import io.processhub.supervisor.definition.Activation;
import io.processhub.supervisor.definition.CellDescriptor;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.Replica;
import io.processhub.supervisor.persistence.Assignment;
import io.processhub.supervisor.persistence.CellHandle;
import io.processhub.supervisor.persistence.PersistenceContext;
import io.processhub.supervisor.persistence.ProcessSize;
import io.processhub.supervisor.persistence.StatePersistence;
import io.processhub.supervisor.persistence.StateWriter;

/**
 * A superclass of {@link Cell} that holds the assignment, the instance and the
 * persistence of the process. Guarded by the monitor of the cell, except for data that
 * only the thread with the turn uses.
 */
abstract sealed class CellProcess extends CellPhase implements CellHandle permits StoppableCell {

	final String id;

	private CellDescriptor descriptor;

	/**
	 * The highest epoch under which this node is known to have owned the row of the
	 * process, or 0 if the row has not been checked.
	 */
	private long confirmedEpoch;

	private @Nullable NextStart nextStart;

	private @Nullable Instance instance;

	private @Nullable RestartHistory restarts;

	private final StatePersistence persistence;

	/**
	 * The batch that has requested a snapshot of the state.
	 */
	private @Nullable SnapshotBatch snapshotBatch;

	private @Nullable ReminderScheduler reminderScheduler;

	/**
	 * The bytes with which the process counts against the budget, or 0 if it does not.
	 */
	private int size;

	/**
	 * The serialized size of the state on which {@link #size} is based, or -1 if the
	 * state has not been measured.
	 */
	private int measuredStateSize = -1;

	CellProcess(SupervisorContext context, CellDescriptor descriptor, @Nullable NextStart nextStart, Phase first) {
		super(context, descriptor.type(), first);
		this.id = descriptor.spec().id();
		this.descriptor = descriptor;
		this.nextStart = nextStart;
		this.persistence = StatePersistence.of(asCell(), descriptor.type().states());
		this.restarts = (nextStart != null) ? context.retainedRestarts.take(this.id) : null;
	}

	private Cell asCell() {
		return (Cell) this;
	}

	// The assignment: which process the cell runs, as which replica, and with which epoch

	CellDescriptor descriptor() {
		return this.descriptor;
	}

	StoredSpec spec() {
		return this.descriptor.spec();
	}

	ProcessType type() {
		return this.descriptor.type();
	}

	@Override
	ProcessMonitor monitor() {
		return type().monitor();
	}

	Replica replica() {
		return this.descriptor.replica();
	}

	synchronized long epoch() {
		return this.descriptor.epoch();
	}

	synchronized long initialEpoch() {
		return this.descriptor.initialEpoch();
	}

	synchronized void rowConfirmed(long initialEpoch, long epoch) {
		if (initialEpoch == this.descriptor.initialEpoch()) {
			this.confirmedEpoch = Math.max(this.confirmedEpoch, epoch);
		}
	}

	/**
	 * Return whether a restart must load the state from the store instead of from memory.
	 * The epoch of a running process can increase when a network partition heals. The
	 * other side may have saved a newer state, so the state in memory is trusted again
	 * only after this node has verified that it still owns the database row.
	 */
	synchronized boolean mustTakeRowAgain() {
		return this.persistence.storeCommits() != null && this.nextStart != null && !this.nextStart.isAwaited()
				&& this.descriptor.epoch() > Math.max(this.descriptor.initialEpoch(), this.confirmedEpoch);
	}

	synchronized Assignment assignment() {
		return this.descriptor.assignment();
	}

	/**
	 * Switch to another assignment, and pass its epoch and role on to the instance.
	 */
	void assign(CellDescriptor next) {
		assert Thread.holdsLock(this);
		this.descriptor = next;
		if (this.instance != null) {
			this.instance.epoch(next.epoch());
			this.instance.role(next.replica());
		}
	}

	// The current instance, and its start and restart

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
		cancelBackoff();
		this.instance = null;
		closeReminders();
	}

	/**
	 * Return the initial state and the cause of the next start, or {@code null} if the
	 * process is up.
	 */
	@Nullable NextStart nextStart() {
		return this.nextStart;
	}

	synchronized void setNextStart(NextStart next) {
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
	 * Prepare a suspended cell for a new start: take the assignment and the initial state
	 * from the activation, and reset the restart history.
	 */
	void resetFrom(Activation activation, StartBatch batch) {
		assert Thread.holdsLock(this);
		this.descriptor = CellDescriptor.of(activation);
		this.restarts = null;
		this.nextStart = NextStart.of(activation, batch);
		this.persistence.loadRequests(activation.requests());
	}

	/**
	 * Return the node that the process came from, unless an instance with the given cause
	 * has not come from another node.
	 */
	synchronized Optional<HubNode> previousNode(ProcessStart cause) {
		boolean arrived = cause == ProcessStart.MOVED || cause == ProcessStart.TAKEN_OVER;
		return arrived ? Optional.ofNullable(this.descriptor.previousNode()) : Optional.empty();
	}

	/**
	 * Create the next instance, which starts from a snapshot. Called under the monitor.
	 */
	Instance beginInstance(ProcessStart cause, Snapshot state) {
		assert Thread.holdsLock(this);
		chargeBudget();
		Instance created = new Instance(asCell(), spec(), this.descriptor.epoch(), replica().role(), cause);
		this.instance = created;
		this.persistence.onStart(state);
		if (ProcessResult.of(state.reminders()) != null) {
			this.context.listener.resultRestored(this.id);
		}
		return created;
	}

	/**
	 * Record that the instance has started. Called under the monitor.
	 */
	void markInstanceUp() {
		assert Thread.holdsLock(this);
		comeUp();
		this.nextStart = null;
		startReminders();
	}

	/**
	 * Discard the instance that has ended, and prepare the start of the next one.
	 * @param history the restart history, including this restart
	 * @param backoff the backoff before the restart
	 * @return whether the caller must call {@link Cell#onBackoffElapsed} after the
	 * backoff
	 */
	synchronized boolean restartAfter(RestartHistory history, Duration backoff) {
		if (phase() == Phase.GONE) {
			return false;
		}
		this.instance = null;
		Snapshot persisted = this.persistence.stateAfterCrash();
		if (persisted != null) {
			this.nextStart = NextStart.fromPersisted(this.nextStart, persisted);
		}
		this.persistence.onStateChanged();
		this.restarts = history;
		if (backoff.isZero() || backoff.isNegative()) {
			startAgain();
			return false;
		}
		backOff();
		return true;
	}

	void cancelBackoff() {
		if (this.restarts != null) {
			this.restarts.cancelPending();
		}
	}

	@Nullable RestartHistory restarts() {
		return this.restarts;
	}

	/**
	 * Return the restart history, whose total includes restarts on other nodes.
	 */
	RestartHistory restartHistory() {
		return (this.restarts != null) ? this.restarts : new RestartHistory(this.descriptor.restarts());
	}

	// The memory of the process

	/**
	 * Begin to count the process against the memory budget, with the state that it is
	 * about to start with.
	 */
	synchronized void chargeBudget() {
		if (this.size == 0 && phase() != Phase.GONE) {
			byte[] state = (this.nextStart != null) ? this.nextStart.state() : null;
			this.size = ProcessSize.of(type().states(), spec(), (state != null) ? state.length : 0)
					+ this.persistence.requests().heapSize();
			this.load.share.add(this.id, this.size, this.context.scheduler.nanoTime());
		}
	}

	/**
	 * Update the size of the process if its state has changed considerably. Called by the
	 * thread that has just serialized or deserialized the state.
	 */
	void measure(Object state, EncodedState encoded) {
		int serialized = encoded.bytes().length;
		if (this.measuredStateSize >= 0 && !ProcessSize.hasChanged(this.measuredStateSize, serialized)) {
			return;
		}
		int measured = ProcessSize.of(type().states(), spec(), serialized, state);
		synchronized (this) {
			if (this.size != 0) {
				measured += this.persistence.requests().heapSize();
				this.load.share.resize(this.id, this.size, measured);
				this.size = measured;
				this.measuredStateSize = serialized;
			}
		}
	}

	void releaseBudget() {
		assert Thread.holdsLock(this);
		if (this.size != 0) {
			this.load.share.remove(this.size);
			this.size = 0;
		}
	}

	int size() {
		return this.size;
	}

	// Persistence, reminders and snapshots

	StatePersistence persistence() {
		return this.persistence;
	}

	@Override
	public String id() {
		return this.id;
	}

	@Override
	public PersistenceContext persistenceContext() {
		return this.load.persistence;
	}

	@Override
	public StateWriter stateWriter() {
		return this.context.listener.stateWriter(type());
	}

	@Override
	public @Nullable Projection projection() {
		return type().states().projection();
	}

	@Override
	public Reminders reminders() {
		return (this.reminderScheduler != null) ? this.reminderScheduler.reminders() : Reminders.NONE;
	}

	@Override
	public void restoreReminders(Reminders reminders) {
		if (this.reminderScheduler != null || !reminders.isEmpty()) {
			reminderScheduler().restore(reminders);
		}
	}

	/**
	 * Return the reminder scheduler, creating it if necessary. Called under the monitor.
	 */
	ReminderScheduler reminderScheduler() {
		ReminderScheduler current = this.reminderScheduler;
		if (current == null) {
			current = new ReminderScheduler(asCell());
			this.reminderScheduler = current;
			if (phase() == Phase.UP) {
				current.start();
			}
		}
		return current;
	}

	void startReminders() {
		if (this.reminderScheduler != null) {
			this.reminderScheduler.start();
		}
	}

	void closeReminders() {
		if (this.reminderScheduler != null) {
			this.reminderScheduler.close();
		}
	}

	/**
	 * Request a snapshot of the state for a batch. Called under the monitor.
	 */
	void requestSnapshot(SnapshotBatch copies) {
		assert Thread.holdsLock(this);
		this.snapshotBatch = copies;
	}

	boolean isSnapshotRequested() {
		return this.snapshotBatch != null;
	}

	/**
	 * Remove and return the batch that has requested a snapshot. The caller takes the
	 * snapshot next.
	 */
	@Nullable SnapshotBatch takeSnapshotBatch() {
		SnapshotBatch copies = this.snapshotBatch;
		this.snapshotBatch = null;
		this.persistence.onCopying();
		return copies;
	}

	/**
	 * Return the number of replies and sent messages that are buffered until the state
	 * has been persisted.
	 */
	synchronized int bufferedOutputCount() {
		return this.persistence.bufferedOutput();
	}

}
