/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

/**
 * The status and the version of the entry of a process.
 *
 * @param status whether the process is running, passivated or removed
 * @param epoch the epoch of the entry
 * @param revision the revision of the entry, negated if its state was saved under an
 * earlier epoch
 * @since 0.1.0
 * @see ProcessStore#versions
 */
public record EntryVersion(Status status, long epoch, long revision) {

	/**
	 * Return whether the instance with the given epoch owns the entry.
	 * @param takenEpoch the epoch under which the instance took the entry
	 * @return whether the entry is running under that epoch
	 */
	public boolean isRunningUnder(long takenEpoch) {
		return this.status == Status.RUNNING && this.epoch == takenEpoch;
	}

	/**
	 * Return whether the entry is older than a version that the store has acknowledged.
	 * @param knownEpoch the acknowledged epoch
	 * @param knownRevision the acknowledged revision
	 * @return whether the store has lost a commit
	 */
	public boolean isBefore(long knownEpoch, long knownRevision) {
		return this.epoch < knownEpoch
				|| (this.epoch == knownEpoch && this.status != Status.REMOVED && this.revision < knownRevision);
	}

	/**
	 * The status of an entry.
	 */
	public enum Status {

		/**
		 * A node has taken the entry.
		 */
		RUNNING,

		/**
		 * The process is passivated.
		 */
		PASSIVATED,

		/**
		 * The entry is a tombstone.
		 */
		REMOVED

	}

}
