/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.util.Comparator;

import io.processhub.ProcessInstance;
import io.processhub.ProcessRole;
import io.processhub.ProcessState;

/**
 * A process instance as the dashboard draws it, which is one cell in the grid of its
 * node.
 *
 * @param id the process id
 * @param first whether this is the first instance of its process, which allows each
 * process to be counted once
 * @param letter the code for the state and role: [r]unning, [p]assive, [f]ailed or
 * [w]aiting
 * @param restarts the number of restarts
 * @param highlight the most recent change to highlight
 * @param highlightedAt the time of that change, in nanoseconds of a monotonic clock
 */
record DrawnInstance(String id, boolean first, char letter, int restarts, Highlight highlight, long highlightedAt) {

	/**
	 * Sorts ids case-insensitively first, so that the matches of a case-insensitive
	 * prefix search are adjacent.
	 */
	static final Comparator<String> ORDER = (one, other) -> {
		int order = one.compareToIgnoreCase(other);
		return (order != 0) ? order : one.compareTo(other);
	};

	static DrawnInstance of(String id, boolean first, ProcessInstance instance) {
		return new DrawnInstance(id, first, letter(instance), instance.restarts(), Highlight.NONE, 0);
	}

	private static char letter(ProcessInstance instance) {
		if (instance.state() == ProcessState.RUNNING) {
			return (instance.role() == ProcessRole.PASSIVE) ? 'p' : 'r';
		}
		return (instance.state() == ProcessState.FAILED) ? 'f' : 'w';
	}

	boolean looksLike(DrawnInstance other) {
		return this.first == other.first && this.letter == other.letter && this.restarts == other.restarts;
	}

	DrawnInstance with(Highlight highlight, long highlightedAt) {
		return new DrawnInstance(this.id, this.first, this.letter, this.restarts, highlight, highlightedAt);
	}

	/**
	 * A recent change that the dashboard highlights for a few seconds.
	 */
	enum Highlight {

		NONE, ARRIVED, RESTARTED

	}

}
