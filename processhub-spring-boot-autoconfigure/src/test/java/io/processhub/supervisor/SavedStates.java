/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import org.jspecify.annotations.Nullable;

import io.processhub.state.Reminders;
import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;

/**
 * Changes what is saved of a process.
 */
public final class SavedStates {

	private SavedStates() {
	}

	/**
	 * Return a state without the calls that are counted in it.
	 */
	public static byte @Nullable [] withoutCalls(byte @Nullable [] saved) {
		return SnapshotFormat.write(Snapshot.of(SnapshotFormat.read(saved).state(), Reminders.NONE));
	}

}
