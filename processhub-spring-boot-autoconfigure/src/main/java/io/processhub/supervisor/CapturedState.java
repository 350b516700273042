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
 */
public record CapturedState(long epoch, byte @Nullable [] state, @Nullable Snapshot oversized) {

	public CapturedState(long epoch, byte @Nullable [] state) {
		this(epoch, state, null);
	}

}
