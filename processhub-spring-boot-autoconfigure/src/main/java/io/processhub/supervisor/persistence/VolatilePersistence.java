/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.processhub.annotation.Durability;
import io.processhub.state.EncodedState;
import io.processhub.state.Snapshot;

/**
 * The persistence of {@link Durability#NONE}. The state moves with the process and
 * survives a restart, but is lost with its node. Only the reminders are written, whenever
 * they change, together with any {@linkplain InstanceHandle#unknownState() unknown
 * state}.
 */
final class VolatilePersistence extends StatePersistence {

	private boolean remindersChanged;

	/**
	 * The unknown state of the last instance that has crashed or ended.
	 */
	private volatile @Nullable EncodedState lastUnknownState;

	VolatilePersistence(CellHandle cell) {
		super(cell);
	}

	@Override
	public void onStart(Snapshot snapshot) {
		super.onStart(snapshot);
		// After a move, the checkpoint in the directory is either missing or includes the
		// handed-over state. Write the reminders alone, or a later failover would lose
		// them or restore that stale state
		this.remindersChanged |= !this.cell.reminders().isEmpty();
	}

	@Override
	public CompletableFuture<Void> checkpoint(InstanceHandle instance) {
		throw new IllegalStateException(this.cell.persistenceContext()
			.describe(this.cell.id(),
					"its state cannot be saved: set 'durable' in the @HubProcess annotation of its class"));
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
		Snapshot snapshot;
		synchronized (this.cell) {
			this.remindersChanged = false;
			snapshot = snapshot(instance.unknownState());
		}
		trackReminderWrite(
				this.cell.stateWriter().write(this.cell.id(), () -> this.cell.assignmentForWrites(false), snapshot));
	}

	@Override
	public @Nullable Snapshot captureForRestart(InstanceHandle instance) {
		this.lastUnknownState = instance.unknownState();
		return super.captureForRestart(instance);
	}

	@Override
	public @Nullable Snapshot reminderCheckpoint(Snapshot captured, @Nullable InstanceHandle instance) {
		return hasUnacknowledgedReminders()
				? snapshot((instance != null) ? instance.unknownState() : this.lastUnknownState) : null;
	}

}
