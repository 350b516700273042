/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

/**
 * Selects the 1st, 2nd, 4th, 8th and so on of a series of events, up to the 4096th. After
 * that, {@link #next()} only reads a field and returns {@code false}. Updates are not
 * atomic, so concurrent callers may skip or repeat a sample.
 */
public final class Sampler {

	private static final int LAST = 4096;

	private int events;

	/**
	 * Count an event, and return whether it is selected.
	 */
	public boolean next() {
		int event = this.events + 1;
		if (event > LAST) {
			return false;
		}
		this.events = event;
		return Integer.bitCount(event) == 1;
	}

}
