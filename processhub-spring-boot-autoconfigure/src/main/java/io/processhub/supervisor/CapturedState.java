/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import org.jspecify.annotations.Nullable;

import io.processhub.state.Snapshot;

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
 */
public record CapturedState(long epoch, byte @Nullable [] state, @Nullable Snapshot oversized,
		@Nullable Snapshot reminderCheckpoint) {

	public CapturedState(long epoch, byte @Nullable [] state) {
		this(epoch, state, null, null);
	}

}
