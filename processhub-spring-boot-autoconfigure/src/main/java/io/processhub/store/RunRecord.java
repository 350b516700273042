/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

/**
 * The recorded starts of a waiting message, from which the hub learns that runs have been
 * lost in crashes. A store resets the record to {@link #NONE} when it records a failed
 * attempt.
 *
 * @param starts the number of recorded starts since the last result
 * @param probedAt when a node has asked whether the last run is alive, in epoch
 * milliseconds, or 0 if no such probe is unanswered
 * @since 0.1.0
 */
public record RunRecord(int starts, long probedAt) {

	/**
	 * The record of a message that has no start without a result.
	 */
	public static final RunRecord NONE = new RunRecord(0, 0);

	/**
	 * Return a record with one more start, and without a probe.
	 * @return the new record
	 */
	public RunRecord withNextStart() {
		return new RunRecord(this.starts + 1, 0);
	}

	/**
	 * Return a copy with another value of {@link #probedAt()}.
	 * @param millis the time of the probe, or 0 to remove it
	 * @return the copy
	 */
	public RunRecord withProbe(long millis) {
		return new RunRecord(this.starts, millis);
	}

}
