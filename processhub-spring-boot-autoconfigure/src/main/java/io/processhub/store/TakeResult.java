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
 * @param requests the requests of a process that was taken, as they were committed with
 * its state
 * @since 0.1.0
 */
public record TakeResult(long epoch, boolean removed, @Nullable StoredState state, boolean created,
		TakenRequests requests) {

	/**
	 * Create the result for a process that already had an entry.
	 * @param epoch the epoch of the entry
	 * @param removed whether the requested incarnation has been removed
	 * @param state the state, or {@code null} if the process was not taken
	 */
	public TakeResult(long epoch, boolean removed, @Nullable StoredState state) {
		this(epoch, removed, state, false);
	}

	/**
	 * Create the result for a process without requests.
	 * @param epoch the epoch of the entry
	 * @param removed whether the requested incarnation has been removed
	 * @param state the state, or {@code null} if the process was not taken
	 * @param created whether a new entry was created
	 */
	public TakeResult(long epoch, boolean removed, @Nullable StoredState state, boolean created) {
		this(epoch, removed, state, created, TakenRequests.NONE);
	}

	/**
	 * Return a copy with the requests of the process.
	 * @param requests the requests
	 * @return the copy
	 */
	public TakeResult withRequests(TakenRequests requests) {
		return new TakeResult(this.epoch, this.removed, this.state, this.created, requests);
	}

}
