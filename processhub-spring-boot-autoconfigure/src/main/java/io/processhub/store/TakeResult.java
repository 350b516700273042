/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import org.jspecify.annotations.Nullable;

/**
 * The result of an attempt to take ownership of a process.
 *
 * @param epoch the epoch of the entry
 * @param removed whether the requested incarnation has been removed
 * @param state the state that the process continues with, or {@code null} if the process
 * was not taken, either because it was removed or because the entry has a higher epoch
 * than the request
 * @param created whether a new entry was created
 * @since 0.1.0
 */
public record TakeResult(long epoch, boolean removed, @Nullable StoredState state, boolean created) {

	/**
	 * Create the result for a process that already had an entry.
	 * @param epoch the epoch of the entry
	 * @param removed whether the requested incarnation has been removed
	 * @param state the state, or {@code null} if the process was not taken
	 */
	public TakeResult(long epoch, boolean removed, @Nullable StoredState state) {
		this(epoch, removed, state, false);
	}

}
