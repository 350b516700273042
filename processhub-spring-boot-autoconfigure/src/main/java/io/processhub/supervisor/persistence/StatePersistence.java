/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.processhub.state.CallDeduplicationTable;
import io.processhub.state.EncodedState;
import io.processhub.state.PendingMessage;
import io.processhub.state.PersistenceSettings;
import io.processhub.state.Reminder;
import io.processhub.state.Snapshot;
import io.processhub.store.TakenRequests;

/**
 * Persists the state of one process according to its durability mode. With the default
 * implementations, the state in memory is authoritative and no reply waits for a write.
 * <p>
 * Unless a method or its section says otherwise, it is called by the thread that holds
 * the cell's {@code Turn}, and without the monitor of the cell.
 */
public abstract sealed class StatePersistence permits VolatilePersistence, DurablePersistence {

	final CellHandle cell;

	/**
	 * The merges that the state includes, for the durability modes that do not
	 * deduplicate calls. Guarded by the monitor of the cell.
	 */
	private @Nullable CallDeduplicationTable merges;

	/**
	 * The number of unacknowledged writes of {@link #saveReminders}. Guarded by the
	 * monitor of the cell.
	 */
	private int reminderWritesInFlight;

	StatePersistence(CellHandle cell) {
		this.cell = cell;
	}

	/**
	 * Create the persistence for a cell. May be called from the constructor of the cell.
	 */
	public static StatePersistence of(CellHandle cell, PersistenceSettings settings) {
		return switch (settings.durability()) {
			case AUTO -> throw new IllegalArgumentException("The durability AUTO has not been resolved");
			case NONE -> new VolatilePersistence(cell);
			case PERIODIC -> new PeriodicPersistence(cell);
			case CLUSTER, STORE -> new WriteThroughPersistence(cell, settings.isStored());
		};
	}

	/**
	 * Return whether a new instance may start with the state that the previous instance
	 * or the directory has handed over. Otherwise the state must be loaded from the
	 * process store.
	 */
	public static boolean acceptsHandover(PersistenceSettings settings) {
		return !settings.isStored();
	}

	// Callbacks before and after the handling of a message

	/**
	 * Return the recorded reply to a call that has already been applied to the state.
	 * @param retried whether a previous instance may have handled the call
	 * @return the reply, or {@code null} if the call has to be handled
	 */
	public CallDeduplicationTable.@Nullable RecordedReply findReply(long callId, boolean retried) {
		return null;
	}

	/**
	 * Record that the state of a duplicate instance is being merged. The record moves
	 * with the state.
	 * @return {@code false} if the state already includes this merge
	 */
	public boolean addMerge(long id) {
		synchronized (this.cell) {
			if (this.merges == null) {
				this.merges = new CallDeduplicationTable();
			}
			return this.merges.addMerge(id);
		}
	}

	/**
	 * Forget a merge whose changes have been rolled back.
	 */
	public void removeMerge(long id) {
		synchronized (this.cell) {
			if (this.merges != null) {
				this.merges.remove(id);
			}
		}
	}

	/**
	 * Hold back the recorded reply to a duplicate call (see {@link #findReply}) if the
	 * durability mode requires the state to be persisted first.
	 * @return whether the reply is held back and will be sent later
	 */
	public boolean afterDuplicate(MessageOutput output) {
		return false;
	}

	/**
	 * Prepare for the invocation of a handler.
	 * @return whether the messages that the handler sends have to be buffered
	 */
	public boolean beforeMessage() {
		return false;
	}

	/**
	 * Return the outcome of the transactions of the handler that has just ended.
	 * @param redelivered whether the message is delivered again after a rollback
	 * @param failed whether the handler or its advice has thrown an exception
	 * @param asynchronous whether callbacks of the handler's result may change the state
	 */
	public TransactionResult takeTransactionResult(boolean redelivered, boolean failed, boolean asynchronous) {
		return TransactionResult.NONE;
	}

	/**
	 * Hold back the reply and the sent messages of a handler if the durability mode
	 * requires the state to be persisted first.
	 * @param readOnly whether the handler leaves the state unchanged
	 * @return whether the output is held back and will be sent later
	 */
	public boolean afterMessage(MessageOutput output, boolean readOnly) {
		return false;
	}

	/**
	 * Note that the state may have changed. May be called under the monitor.
	 */
	public void onStateChanged() {
	}

	// Writing the state and the reminders

	/**
	 * Return whether the state is serialized while the process runs, and not only when it
	 * moves or restarts. Thread-safe.
	 */
	public boolean writesState() {
		return false;
	}

	/**
	 * Write the state because the process has called {@code ProcessContext.checkpoint()}.
	 * A background process calls this on its own thread.
	 * @return completes when the state would survive the loss of this node
	 */
	public abstract CompletableFuture<Void> checkpoint(InstanceHandle instance);

	/**
	 * Write the state. Called when {@link #isFlushDue()} returns {@code true}.
	 */
	public void flush(InstanceHandle instance) {
	}

	/**
	 * Write the last persisted state with the retry of a failed reminder, because the
	 * next instance may never start on this node. Called after a crash, when
	 * {@link #hasUnsavedRetry()} returns {@code true}.
	 */
	public void saveRetry() {
	}

	/**
	 * Write the reminders. Called when {@link #hasUnsavedReminders()} returns
	 * {@code true}.
	 */
	public void saveReminders(InstanceHandle instance) {
	}

	/**
	 * Count a write of the reminders as in flight until it completes.
	 */
	final void trackReminderWrite(CompletionStage<Void> write) {
		synchronized (this.cell) {
			this.reminderWritesInFlight++;
		}
		write.whenComplete((done, failure) -> this.cell.update(() -> this.reminderWritesInFlight--));
	}

	/**
	 * Return the object that tracks the durable messages and transactions of a
	 * {@code STORE} process. Thread-safe.
	 * @return the object, or {@code null} for any other process
	 */
	public @Nullable StoreCommits storeCommits() {
		return null;
	}

	/**
	 * Return the requests of the process, of which only a {@code STORE} process has any.
	 * The caller must hold the monitor of the cell.
	 */
	public ProcessRequests requests() {
		return ProcessRequests.NONE;
	}

	/**
	 * Replace the requests with those that have been loaded from the store.
	 */
	public void loadRequests(TakenRequests taken) {
	}

	/**
	 * Return the durable messages that wait for the next commit. Thread-safe.
	 */
	List<PendingMessage> pendingMessages() {
		return List.of();
	}

	/**
	 * Return the tracker of the projection, or {@code null} if the type has none.
	 */
	public @Nullable ProjectedState projected() {
		return null;
	}

	/**
	 * Record that a snapshot has been written. Thread-safe.
	 * @param size its size in bytes
	 */
	public void onSaved(int size) {
	}

	/**
	 * Return statistics of the written snapshots. Thread-safe.
	 * @return the statistics, or {@code null} if no snapshot has been written
	 */
	public @Nullable SaveStatistics saved() {
		return null;
	}

	// Snapshots and callbacks for an instance that crashes, stops or moves

	/**
	 * Create a snapshot from a state, the current reminders and, if the process has one,
	 * the call deduplication table. Thread-safe.
	 */
	public Snapshot snapshot(@Nullable EncodedState state) {
		synchronized (this.cell) {
			return (state != null && this.merges != null) ? Snapshot.of(state, this.merges, this.cell.reminders())
					: Snapshot.of(state, this.cell.reminders());
		}
	}

	/**
	 * Fail the held-back replies whose state changes are lost because the instance has
	 * crashed.
	 */
	public void onCrash(InstanceHandle instance) {
	}

	/**
	 * Take the snapshot with which the next instance continues after one has crashed or
	 * ended.
	 * @return the snapshot, or {@code null} if the next instance gets the
	 * {@link #stateAfterCrash()}
	 * @throws RuntimeException if the state cannot be serialized
	 */
	public @Nullable Snapshot captureForRestart(InstanceHandle instance) {
		return snapshot(instance.captureState());
	}

	/**
	 * Return whether the next instance may need the state of this one, because not every
	 * node loads that state from the store.
	 */
	public boolean needsHandover() {
		return true;
	}

	/**
	 * Return the snapshot to hand over when a process moves while it is waiting to be
	 * restarted, and so has no instance.
	 * @param pending the snapshot that its next instance was to start with
	 */
	public Snapshot stateForHandover(Snapshot pending) {
		return snapshot(pending.state());
	}

	/**
	 * Return the snapshot that {@link #saveReminders} would write for a process that is
	 * being suspended.
	 * @param captured the final snapshot, or {@link Snapshot#EMPTY} if none was taken
	 * @param instance the instance, or {@code null} if the process waits for a restart
	 * @return the snapshot, or {@code null} if all changes of the reminders have been
	 * acknowledged, or if they cannot be written
	 */
	public @Nullable Snapshot reminderCheckpoint(Snapshot captured, @Nullable InstanceHandle instance) {
		return null;
	}

	final boolean hasUnacknowledgedReminders() {
		synchronized (this.cell) {
			return hasUnsavedReminders() || isSavingReminders();
		}
	}

	/**
	 * Return whether the process can fall back to a periodic checkpoint in the directory
	 * if the state of its instance is lost. Thread-safe.
	 */
	public boolean canFallBackToCheckpoint() {
		return false;
	}

	/**
	 * Return whether this node should retain the state of an instance that was stopped by
	 * a network partition or by a newer instance, in order to resume or merge it later.
	 */
	public boolean retainsStateWhenDisplaced(boolean crashed) {
		return true;
	}

	/**
	 * Send or fail all held-back replies and messages, because the cell has terminated.
	 * Thread-safe.
	 * @param regular whether the process was stopped permanently or ended normally, so
	 * that its state no longer needs to be persisted
	 */
	public void onStop(boolean regular) {
	}

	// All methods from here to the end of the class may be called by any thread, which
	// must hold the monitor of the cell

	/**
	 * Initialize the persistence from the snapshot that a new instance starts with.
	 */
	public void onStart(Snapshot snapshot) {
		// A snapshot that only has a state leaves the cell's current
		// reminders in place
		if (!snapshot.isStateOnly()) {
			this.cell.restoreReminders(snapshot.reminders());
			CallDeduplicationTable table = snapshot.deduplicationTable();
			if (table.hasMerges()) {
				this.merges = table;
			}
		}
	}

	/**
	 * Return the last persisted snapshot, if the durability mode restarts a crashed
	 * process from it.
	 * @return the snapshot, or {@code null} if the next instance continues with the state
	 * of the previous one
	 */
	public @Nullable Snapshot stateAfterCrash() {
		return null;
	}

	public abstract void onRemindersChanged();

	/**
	 * Record that the instance has set a timer or has gained a subscriber.
	 * @return whether that has made a write due
	 */
	public boolean onWorkAdded(InstanceHandle instance) {
		return false;
	}

	/**
	 * Record that the loop of a background process has returned without a crash, leaving
	 * the final state of its instance.
	 */
	public void onLoopCompleted() {
	}

	/**
	 * Record that the handler of a reminder has failed.
	 * @param next the reminder that is now set under this name, such as its retry, or
	 * {@code null} if there is none
	 */
	public void onReminderFailed(String name, @Nullable Reminder next) {
	}

	/**
	 * Write the state again, because the last snapshot may have been lost.
	 * @param up whether an instance is running
	 */
	public void onSnapshotLost(boolean up) {
		if (up && !this.cell.reminders().isEmpty()) {
			onRemindersChanged();
		}
	}

	/**
	 * Record that a snapshot is about to be taken for a periodic checkpoint.
	 */
	public void onCopying() {
	}

	/**
	 * Return whether the last periodic checkpoint has the changes of all messages whose
	 * handlers have ended.
	 */
	public boolean isCheckpointCurrent() {
		return false;
	}

	/**
	 * Return whether the changes of the current message will be discarded.
	 */
	public boolean isDiscardingChanges() {
		return false;
	}

	public boolean hasUnsavedReminders() {
		return false;
	}

	/**
	 * Return whether a checkpoint has persisted the delivery of a failed reminder, whose
	 * retry exists only in memory.
	 */
	public boolean hasUnsavedRetry() {
		return false;
	}

	/**
	 * Return whether a write of {@link #saveReminders} is in flight.
	 */
	public final boolean isSavingReminders() {
		return this.reminderWritesInFlight > 0;
	}

	/**
	 * Return whether {@link #flush} has to be called before the next message.
	 */
	public boolean isFlushDue() {
		return false;
	}

	/**
	 * Return whether a flush is in flight.
	 */
	public boolean isFlushing() {
		return false;
	}

	/**
	 * Return whether any write is in flight whose outcome decides which state the next
	 * instance starts with.
	 */
	public boolean isWriting() {
		return false;
	}

	/**
	 * Return whether there are changes that a later flush has to write.
	 */
	public boolean hasUnflushedChanges() {
		return false;
	}

	/**
	 * Return whether replies, sent messages and a shutdown of the process wait until the
	 * state has been persisted.
	 */
	public boolean gatesOutput() {
		return false;
	}

	/**
	 * Return whether the next message may be handled.
	 * @param durable whether the next message is a durable one
	 */
	public boolean acceptsMessage(boolean durable) {
		return true;
	}

	/**
	 * Return the number of buffered replies and sent messages.
	 */
	public int bufferedOutput() {
		return 0;
	}

	/**
	 * Return whether the process may be passivated without losing output or reminders.
	 */
	public boolean canPassivate() {
		return this.cell.reminders().isEmpty();
	}

}
