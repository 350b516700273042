/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.move;

import java.util.List;

import io.processhub.directory.SlotOperation;
import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.supervisor.CapturedState;

/**
 * Saves the last reminder changes of a suspended process that hands over no snapshot. The
 * next instance reads its reminders from the checkpoint, which the old instance can no
 * longer write.
 */
final class ReminderCheckpoints {

	private ReminderCheckpoints() {
	}

	/**
	 * Return the operations that must precede the reassignment of the process.
	 */
	static List<SlotOperation> operations(String recordId, CapturedState process, long now) {
		Snapshot checkpoint = process.reminderCheckpoint();
		if (checkpoint == null) {
			return List.of();
		}
		return List.of(new SlotOperation.Checkpoint(recordId, process.epoch(), now, SnapshotFormat.write(checkpoint)));
	}

}
