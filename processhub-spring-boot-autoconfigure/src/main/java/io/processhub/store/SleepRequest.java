/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * A request to passivate a process until it is needed again. Its last state has already
 * been saved.
 *
 * @param id the process id
 * @param epoch the epoch (fencing token) under which the node took ownership of the
 * process
 * @param wakeAt when a reminder activates the process, or {@code null} if only a message
 * activates it
 * @param base the lowest revision that the entry must have, as for a
 * {@linkplain StateSave#base() save}. An older state may have other reminders
 * @since 0.1.0
 */
public record SleepRequest(String id, long epoch, @Nullable Instant wakeAt, long base) {

	/**
	 * Create a request without a {@link #base()}.
	 * @param id the process id
	 * @param epoch the epoch under which the node took ownership of the process
	 * @param wakeAt when a reminder activates the process, if ever
	 */
	public SleepRequest(String id, long epoch, @Nullable Instant wakeAt) {
		this(id, epoch, wakeAt, StateSave.NO_BASE);
	}

}
