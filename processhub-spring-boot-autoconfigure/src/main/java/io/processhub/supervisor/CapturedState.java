/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;

/**
 * The serialized state of an instance, captured either because its process is suspended
 * for a move, or for a checkpoint while the instance keeps running.
 *
 * @param epoch the epoch of the instance
 * @param state the serialized state, or {@code null} if there is none
 * @param oversized the snapshot of a state that is too large for the directory and is
 * sent directly to the next node, or {@code null}. If it is present, {@code state} is
 * only the fallback in case that transfer fails
 * @param reminderCheckpoint the checkpoint that saves reminder changes which the
 * directory has not acknowledged yet, or {@code null} if there are none. It must be
 * written if {@code state} is not handed over
 * @param stored the summary of a process whose next instance loads the state from the
 * store, or {@code null}. The {@code state} of such a process is not captured
 */
public record CapturedState(long epoch, byte @Nullable [] state, @Nullable Snapshot oversized,
		@Nullable Snapshot reminderCheckpoint, @Nullable Stored stored) {

	public CapturedState(long epoch, byte @Nullable [] state) {
		this(epoch, state, null, null, null);
	}

	/**
	 * Return when the first reminder is due, or {@code null} if there are no reminders.
	 */
	public @Nullable Instant wakeAt() {
		return (this.stored != null) ? this.stored.wakeAt() : SnapshotFormat.read(this.state).wakeAt();
	}

	/**
	 * The details of a suspended process whose state has been saved.
	 *
	 * @param wakeAt when the first reminder is due, or {@code null} if there is none
	 * @param hasWork whether the instance had a timer or a subscriber
	 */
	public record Stored(@Nullable Instant wakeAt, boolean hasWork) {

	}

}
