/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.ArrayList;

import org.jspecify.annotations.Nullable;

import io.processhub.state.CallDeduplicationTable;
import io.processhub.state.CallDeduplicationTable.RecordedReply;

/**
 * An undo log of the entries that were added to a {@link CallDeduplicationTable} after
 * the last persisted snapshot was taken. A crash reverts the table together with the
 * state. Guarded by the monitor of the cell.
 */
final class UnpersistedCalls {

	private final ArrayList<Change> changes = new ArrayList<>(0);

	/**
	 * Log that the entry of a call is about to change.
	 * @param previous the current entry, or {@code null} if the call has none
	 * @param sequence the sequence number of the latest snapshot
	 */
	void add(long callId, @Nullable RecordedReply previous, long sequence) {
		this.changes.add(new Change(callId, previous, sequence));
	}

	/**
	 * Drop the changes that a persisted snapshot includes.
	 */
	void onPersisted(long sequence) {
		this.changes.removeIf((change) -> change.sequence() < sequence);
		this.changes.trimToSize();
	}

	void undo(CallDeduplicationTable calls) {
		while (!this.changes.isEmpty()) {
			Change change = this.changes.removeLast();
			if (change.previous() != null) {
				calls.add(change.callId(), change.previous(), Integer.MAX_VALUE);
			}
			else {
				calls.remove(change.callId());
			}
		}
	}

	private record Change(long callId, @Nullable RecordedReply previous, long sequence) {
	}

}
