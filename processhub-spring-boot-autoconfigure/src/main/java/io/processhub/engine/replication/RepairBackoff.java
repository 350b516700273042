/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Defers the repair of a register while another acquisition of that register is in
 * progress. Each acquisition aborts the previous one, so a repair and a failover could
 * otherwise abort each other for as long as the network is slow. Thread-safe.
 */
final class RepairBackoff {

	/**
	 * Limits the delay, because the other acquisition may have been abandoned.
	 */
	static final Duration MAX_DELAY = Duration.ofSeconds(4);

	private final RegisterTable table;

	private final LongSupplier nanoTime;

	private final Map<String, Long> repairTerms = new HashMap<>();

	private final Map<String, Long> deferredSince = new HashMap<>();

	RepairBackoff(RegisterTable table, LongSupplier nanoTime) {
		this.table = table;
		this.nanoTime = nanoTime;
	}

	/**
	 * Return whether a repair has to wait. The first call that finds another acquisition
	 * starts the delay.
	 */
	synchronized boolean defers(String id) {
		RegisterTable.Register register = this.table.find(id);
		if (register == null
				|| register.promised() <= Math.max(register.term(), this.repairTerms.getOrDefault(id, 0L))) {
			this.deferredSince.remove(id);
			return false;
		}
		long now = this.nanoTime.getAsLong();
		return now - this.deferredSince.computeIfAbsent(id, (key) -> now) < MAX_DELAY.toNanos();
	}

	/**
	 * Record that the latest promise of this node was made to its own repair.
	 */
	synchronized void repairStarted(String id) {
		this.deferredSince.remove(id);
		RegisterTable.Register register = this.table.find(id);
		if (register != null) {
			this.repairTerms.put(id, register.promised());
		}
	}

	/**
	 * Forget all registers except those that still need a repair.
	 */
	synchronized void retain(Collection<String> degraded) {
		Set<String> ids = new HashSet<>(degraded);
		this.repairTerms.keySet().retainAll(ids);
		this.deferredSince.keySet().retainAll(ids);
	}

}
