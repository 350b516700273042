/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

/**
 * A request to save the state of a process.
 *
 * @param id the process id
 * @param epoch the epoch (fencing token) under which the node took ownership of the
 * process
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
	 * Return a copy of this save for the epoch of a new owner. A store uses it to write
	 * the {@linkplain TakeRequest#copy() backup copy} that comes with a
	 * {@link TakeRequest}. If the save was made under another epoch, its revision is
	 * negated, so that every save of the new owner has a higher revision.
	 * @param taken the epoch under which ownership is taken
	 * @return the save for that epoch
	 */
	public StateSave takenUnder(long taken) {
		return new StateSave(this.id, taken, (taken == this.epoch) ? this.revision : -this.revision, this.state);
	}

}
