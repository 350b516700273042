/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotOperation;
import io.processhub.engine.records.DirectoryClient;

/**
 * Marks a tombstone in the directory as the result of a start that has timed out, rather
 * than of a stop. The row of a stopped process is deleted. A timed-out start, however,
 * may have taken an existing row whose state must be kept: an orphaned row, or the row of
 * a process on the other side of a network partition. The tombstone of an
 * {@linkplain UnlistedRows unlisted} process is marked for the same reason.
 * <p>
 * The marker is a second tombstone for the same process id, whose incarnation number is
 * the bitwise complement of the real one. Because it is an ordinary tombstone, it expires
 * together with the first one.
 */
final class TimedOutStarts {

	private final DirectoryClient directory;

	TimedOutStarts(DirectoryClient directory) {
		this.directory = directory;
	}

	CompletionStage<?> mark(List<ProcessRecord> withdrawn) {
		return withdrawn.isEmpty() ? CompletableFuture.completedStage(null)
				: this.directory.change(withdrawn.stream()
					.<SlotOperation>map((record) -> new SlotOperation.MarkRemoved(record.id(), marker(record)))
					.toList());
	}

	CompletionStage<Boolean> isMarked(ProcessRecord record) {
		return this.directory.removed(record.id(), List.of(marker(record))).thenApply((found) -> !found.isEmpty());
	}

	private static long marker(ProcessRecord record) {
		return ~record.incarnation();
	}

}
