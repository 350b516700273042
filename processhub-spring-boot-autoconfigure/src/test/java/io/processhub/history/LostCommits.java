/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.util.ArrayList;
import java.util.List;

import io.processhub.history.Operation.Fate;

/**
 * The periods whose commits the promotion of an asynchronous standby has discarded. Times
 * are those of {@link System#nanoTime()}. Thread-safe.
 */
final class LostCommits {

	private final List<Period> periods = new ArrayList<>();

	private long commits;

	/**
	 * Record that the standby has stopped receiving commits.
	 * @param requested a time at which the standby was still synchronous
	 */
	synchronized void standbyHeldBack(long requested) {
		this.periods.add(new Period(requested, System.nanoTime(), Long.MAX_VALUE, Long.MAX_VALUE));
	}

	/**
	 * Record that the primary is about to be killed.
	 * @param missing the number of its commits that the standby lacks
	 */
	synchronized void primaryEnds(long missing) {
		Period last = this.periods.removeLast();
		this.periods.add(new Period(last.requested(), last.heldBack(), System.nanoTime(), Long.MAX_VALUE));
		this.commits += missing;
	}

	synchronized void standbyPromoted() {
		Period last = this.periods.removeLast();
		this.periods.add(new Period(last.requested(), last.heldBack(), last.killed(), System.nanoTime()));
	}

	/**
	 * Return the fate of the changes that a request has made in the database.
	 */
	synchronized Fate fateOf(long sent, long completed) {
		if (this.periods.stream().anyMatch((period) -> sent > period.heldBack() && completed < period.killed())) {
			return Fate.LOST;
		}
		return this.periods.stream().anyMatch((period) -> completed > period.requested() && sent < period.promoted())
				? Fate.UNCERTAIN : Fate.KEPT;
	}

	synchronized long commits() {
		return this.commits;
	}

	private record Period(long requested, long heldBack, long killed, long promoted) {
	}

}
