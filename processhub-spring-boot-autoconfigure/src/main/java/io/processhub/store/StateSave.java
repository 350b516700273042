/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

/**
 * A request to save the state of a process.
 *
 * @param id the process id
 * @param epoch the epoch that the process was taken under
 * @param revision increases with each save in an epoch, and also with time. A save that
 * arrives late must not overwrite one with a higher revision
 * @param state the state
 * @since 0.1.0
 */
public record StateSave(String id, long epoch, long revision, StoredState state) {

	/**
	 * Return whether an entry already contains this state or a later one.
	 * @param entryEpoch the epoch of the entry
	 * @param entryRevision the revision of the entry, negated if its state was saved
	 * under an earlier epoch
	 * @return whether the entry is at least as recent as this save
	 */
	public boolean isIn(long entryEpoch, long entryRevision) {
		return (entryEpoch == this.epoch) ? entryRevision >= this.revision
				: entryEpoch > this.epoch && Math.abs(entryRevision) >= this.revision;
	}

	/**
	 * Return this save as it is written when the process is taken with it. The revision
	 * is negated if the save belongs to another epoch.
	 * @param taken the epoch that the process is taken under
	 * @return the save for that epoch
	 */
	public StateSave takenUnder(long taken) {
		return new StateSave(this.id, taken, (taken == this.epoch) ? this.revision : -this.revision, this.state);
	}

}
