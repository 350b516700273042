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
 * @param base the lowest revision that the entry must have under this epoch, because the
 * store has acknowledged that revision and the state is derived from it. An entry with a
 * lower revision has lost commits, for example in the promotion of an asynchronous
 * standby, and must not be overwritten
 * @since 0.1.0
 */
public record StateSave(String id, long epoch, long revision, StoredState state, long base) {

	/**
	 * The {@link #base()} of a state that is not derived from the entry.
	 */
	public static final long NO_BASE = Long.MIN_VALUE;

	/**
	 * Create a save without a {@link #base()}.
	 * @param id the process id
	 * @param epoch the epoch under which the node took ownership of the process
	 * @param revision the revision of the state
	 * @param state the state
	 */
	public StateSave(String id, long epoch, long revision, StoredState state) {
		this(id, epoch, revision, state, NO_BASE);
	}

	/**
	 * Return whether an entry has lost the commits from which this state is derived.
	 * @param entryEpoch the epoch of the entry, or 0 if there is no entry
	 * @param entryRevision the revision of the entry, negated if its state was saved
	 * under an earlier epoch
	 * @return whether this save must not be applied
	 */
	public boolean isAheadOf(long entryEpoch, long entryRevision) {
		return this.base != NO_BASE && (entryEpoch < this.epoch
				|| ((entryEpoch == this.epoch) ? entryRevision : Math.abs(entryRevision)) < this.base);
	}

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
