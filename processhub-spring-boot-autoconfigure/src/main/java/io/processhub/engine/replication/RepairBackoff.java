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
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

import io.processhub.time.Backoff;

/**
 * Defers the repair of a register while another acquisition of that register is in
 * progress. Each acquisition aborts the previous one, so a repair and a failover could
 * otherwise abort each other for as long as the network is slow. Thread-safe.
 */
final class RepairBackoff {

	/**
	 * Limits the delay, because the other acquisition may have been abandoned. The delay
	 * doubles each time that it expires, because the acquisition may also be slow.
	 */
	static final Duration INITIAL_DELAY = Duration.ofSeconds(4);

	private static final Backoff DELAYS = Backoff.exponential(INITIAL_DELAY, Duration.ofSeconds(32));

	private final RegisterTable table;

	private final LongSupplier nanoTime;

	private final Map<String, Repair> repairs = new HashMap<>();

	RepairBackoff(RegisterTable table, LongSupplier nanoTime) {
		this.table = table;
		this.nanoTime = nanoTime;
	}

	/**
	 * Return whether a repair has to wait. The first call that finds another acquisition
	 * starts the delay.
	 */
	synchronized boolean defers(String id) {
		Repair repair = this.repairs.computeIfAbsent(id, (key) -> new Repair());
		RegisterTable.Register register = this.table.find(id);
		if (register == null || register.promised() <= Math.max(register.term(), repair.term)) {
			repair.deferredSince = null;
			return false;
		}
		long now = this.nanoTime.getAsLong();
		if (repair.deferredSince == null) {
			repair.deferredSince = now;
		}
		return now - repair.deferredSince < DELAYS.nominalDelay(repair.expiries).toNanos();
	}

	/**
	 * Record that the latest promise of this node was made to its own repair.
	 */
	synchronized void repairStarted(String id) {
		Repair repair = this.repairs.computeIfAbsent(id, (key) -> new Repair());
		if (repair.deferredSince != null) {
			repair.expiries++;
			repair.deferredSince = null;
		}
		RegisterTable.Register register = this.table.find(id);
		if (register != null) {
			repair.term = register.promised();
		}
	}

	/**
	 * Return to the initial delay, because the nodes that have competed may be gone.
	 */
	synchronized void viewChanged() {
		this.repairs.values().forEach((repair) -> repair.expiries = 0);
	}

	/**
	 * Forget all registers except those that still need a repair.
	 */
	synchronized void retain(Collection<String> degraded) {
		this.repairs.keySet().retainAll(new HashSet<>(degraded));
	}

	private static final class Repair {

		private long term;

		private int expiries;

		private @Nullable Long deferredSince;

	}

}
