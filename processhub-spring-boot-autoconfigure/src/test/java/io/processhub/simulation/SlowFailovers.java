/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Records the failovers that a joining node interrupts on a very slow network. With
 * {@code store-quorum}, a join changes the member list twice, and each change makes a
 * {@code CLUSTER} process begin to acquire its state again. The round trips of three
 * attempts can use up the timeout of a call.
 */
final class SlowFailovers {

	/**
	 * The mean round-trip time from which a network is very slow.
	 */
	private static final long SLOW_ROUND_TRIP_MILLIS = 100;

	private final Set<String> pending = new HashSet<>();

	private final Map<String, Long> interruptedAt = new HashMap<>();

	void crashed(String id, long roundTripMillis) {
		if (roundTripMillis >= SLOW_ROUND_TRIP_MILLIS) {
			this.pending.add(id);
		}
	}

	/**
	 * Record that a process has started again, or has been stopped.
	 */
	void ended(String id) {
		this.pending.remove(id);
	}

	void nodeJoined(long millis, long roundTripMillis) {
		if (roundTripMillis >= SLOW_ROUND_TRIP_MILLIS) {
			this.pending.forEach((id) -> this.interruptedAt.put(id, millis));
		}
	}

	boolean wasInterruptedSince(String id, long millis) {
		return this.interruptedAt.getOrDefault(id, Long.MIN_VALUE) >= millis;
	}

}
