/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import org.jspecify.annotations.Nullable;

import io.processhub.state.Snapshot;

/**
 * The captured state of an instance that was suspended for a move, or that keeps running
 * after a checkpoint.
 *
 * @param epoch the epoch of the instance
 * @param state the serialized state, or {@code null} if there is none
 * @param oversized the snapshot of a state that is too large for the directory, or
 * {@code null}; {@code state} is then the fallback in case the snapshot cannot be
 * delivered
 */
public record CapturedState(long epoch, byte @Nullable [] state, @Nullable Snapshot oversized) {

	public CapturedState(long epoch, byte @Nullable [] state) {
		this(epoch, state, null);
	}

}
