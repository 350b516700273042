/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.processhub.annotation.Durability;
import io.processhub.state.Snapshot;

/**
 * The persistence for {@link Durability#PERIODIC}. Replies do not wait for a write. A
 * process whose state may have changed is marked as changed, and the engine periodically
 * checkpoints the marked processes in batches. The state is written immediately when the
 * reminders change or the process asks for a checkpoint.
 */
final class PeriodicPersistence extends DurablePersistence {

	/**
	 * Whether the process has been marked as changed since its last periodic snapshot.
	 */
	private boolean marked;

	private boolean remindersChanged;

	PeriodicPersistence(CellHandle cell) {
		super(cell);
	}

	@Override
	public void onStateChanged() {
		if (!this.marked) {
			this.marked = true;
			mark();
		}
	}

	@Override
	public void onSnapshotLost(boolean up) {
		super.onSnapshotLost(up);
		mark();
	}

	private void mark() {
		this.cell.persistenceContext().changed().add(this.cell.id());
	}

	@Override
	public void onCopying() {
		this.marked = false;
	}

	@Override
	public boolean isCheckpointCurrent() {
		return !this.marked && !this.cell.persistenceContext().changed().contains(this.cell.id());
	}

	@Override
	public boolean canFallBackToCheckpoint() {
		return true;
	}

	@Override
	void checkpoint(InstanceHandle instance, CheckpointFuture result) {
		Snapshot snapshot = snapshot(captureVerified(instance));
		assertCurrent(instance);
		instance.afterCheckpoint(snapshot);
		write(snapshot).whenComplete((done, failure) -> {
			if (failure != null) {
				result.fail(failure);
			}
			else {
				onSaved(snapshot);
				result.succeed();
			}
		});
	}

	@Override
	public void onRemindersChanged() {
		this.remindersChanged = true;
	}

	@Override
	public boolean hasUnsavedReminders() {
		return this.remindersChanged;
	}

	@Override
	public void saveReminders(InstanceHandle instance) {
		synchronized (this.cell) {
			this.remindersChanged = false;
		}
		Snapshot snapshot = instance.copyState();
		if (snapshot != null) {
			trackReminderWrite(write(snapshot));
		}
		else {
			// The state cannot be serialized. Keep the previous checkpoint rather than
			// write one without the state, and retry with the next periodic checkpoint
			onStateChanged();
		}
	}

	@Override
	public @Nullable Snapshot reminderCheckpoint(Snapshot captured, @Nullable InstanceHandle instance) {
		// Keep the previous checkpoint if the state has not been captured
		return (captured != Snapshot.EMPTY && hasUnacknowledgedReminders()) ? captured : null;
	}

	private CompletionStage<Void> write(Snapshot snapshot) {
		return this.cell.stateWriter().write(this.cell.id(), () -> this.cell.assignmentForWrites(false), snapshot);
	}

}
