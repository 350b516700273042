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
 * Keeps the restart history of processes that the listener restarts from a checkpoint in
 * a new cell, so that their backoff keeps growing as it does for ordinary restarts.
 * Thread-safe.
 */
final class RecalledProcesses {

	private final LongSupplier nanoTime;

	private final Map<String, Restarts> restarts = new ConcurrentHashMap<>();

	RecalledProcesses(LongSupplier nanoTime) {
		this.nanoTime = nanoTime;
	}

	void add(String id, Restarts restarts) {
		// Evict expired entries, whose processes were restarted on other nodes
		this.restarts.values().removeIf((each) -> each.areOver(this.nanoTime.getAsLong()));
		this.restarts.put(id, restarts);
	}

	/**
	 * Remove and return the restart history of a process that starts on this node again.
	 * @return the history, or {@code null} if there is none or it has expired
	 */
	@Nullable Restarts take(String id) {
		Restarts before = this.restarts.isEmpty() ? null : this.restarts.remove(id);
		return (before != null && !before.areOver(this.nanoTime.getAsLong())) ? before : null;
	}

}
