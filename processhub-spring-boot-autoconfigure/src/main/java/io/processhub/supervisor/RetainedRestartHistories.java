/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

/**
 * Carries the restart history of a process over to its next cell. A process that restarts
 * from its last checkpoint or from its row gets a new cell, which would otherwise reset
 * its backoff. Thread-safe.
 */
final class RetainedRestartHistories {

	private final LongSupplier nanoTime;

	private final Map<String, RestartHistory> restarts = new ConcurrentHashMap<>();

	RetainedRestartHistories(LongSupplier nanoTime) {
		this.nanoTime = nanoTime;
	}

	void add(String id, RestartHistory restarts) {
		// Evict expired entries, whose processes were restarted on other nodes
		this.restarts.values().removeIf((each) -> each.isExpired(this.nanoTime.getAsLong()));
		this.restarts.put(id, restarts);
	}

	/**
	 * Remove and return the restart history of a process that starts on this node again.
	 * @return the history, or {@code null} if there is none or it has expired
	 */
	@Nullable RestartHistory take(String id) {
		RestartHistory before = this.restarts.isEmpty() ? null : this.restarts.remove(id);
		return (before != null && !before.isExpired(this.nanoTime.getAsLong())) ? before : null;
	}

}
