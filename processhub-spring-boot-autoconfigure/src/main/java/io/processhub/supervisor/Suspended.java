/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import org.jspecify.annotations.Nullable;

import io.processhub.state.Snapshot;

/**
 * The state of an instance that was stopped for a move, or that was copied while it runs.
 *
 * @param epoch the epoch that the instance ran under
 * @param state its serialized state, or {@code null} if there is none
 * @param oversized the snapshot of a state that is too large for the directory, or
 * {@code null}; {@code state} is then the fallback in case the snapshot cannot be
 * delivered
 * @since 0.1.0
 */
public record Suspended(long epoch, byte @Nullable [] state, @Nullable Snapshot oversized) {

	public Suspended(long epoch, byte @Nullable [] state) {
		this(epoch, state, null);
	}

}
