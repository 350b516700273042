/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.memory;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.processhub.memory.ProcessBudget.Tenant;

/**
 * Passivates the least recently used processes of all hubs while the usage of a
 * {@link ProcessBudget} is too high. The order comes from a scan of the processes, so
 * that a call need not maintain a shared list. Thread-safe.
 */
final class LruEviction {

	private static final int MAX_IN_PROGRESS = 500;

	/**
	 * How long a process must have been unused. Passivating a process that is in use
	 * frees nothing, because its next message activates it again.
	 */
	private static final long MIN_IDLE = TimeUnit.SECONDS.toNanos(5);

	/**
	 * Replaces {@link #MIN_IDLE} when the budget is almost exhausted. A new process needs
	 * this time to receive the message that it was started for.
	 */
	private static final long MIN_IDLE_IF_URGENT = TimeUnit.MILLISECONDS.toNanos(200);

	/**
	 * How much older a process counts if only reminders and durable messages have used
	 * it, so that a wave of reminders does not displace the processes of callers.
	 */
	private static final long WOKEN_AGE = TimeUnit.MINUTES.toNanos(1);

	private static final long MIN_SCAN_INTERVAL = TimeUnit.MILLISECONDS.toNanos(50);

	private static final long SCAN_INTERVAL_PER_PROCESS = TimeUnit.MICROSECONDS.toNanos(4);

	private final ProcessBudget budget;

	private final List<Tenant> tenants;

	private final Deque<Entry> queue = new ArrayDeque<>();

	private final Map<ProcessShare, Long> leavingByShare = new HashMap<>();

	private long leaving;

	private int inProgress;

	private boolean scanned;

	private long scannedAt;

	LruEviction(ProcessBudget budget, List<Tenant> tenants) {
		this.budget = budget;
		this.tenants = tenants;
	}

	void run(long now) {
		select(now).forEach((tenant, candidates) -> tenant.evict(candidates, this::finished));
	}

	private synchronized Map<Tenant, List<EvictionCandidate>> select(long now) {
		Map<Tenant, List<EvictionCandidate>> selected = new LinkedHashMap<>();
		long limit = this.budget.limit();
		if (this.budget.used() <= limit / 2) {
			this.queue.clear();
		}
		else if (this.queue.isEmpty() && this.budget.used() - this.leaving > limit / 8 * 5) {
			scan(now, (this.budget.used() > limit / 4 * 3) ? MIN_IDLE_IF_URGENT : MIN_IDLE);
		}
		// Passivation needs memory too, so limit the size of the processes in progress
		while (!this.queue.isEmpty() && this.inProgress < MAX_IN_PROGRESS && this.leaving <= limit / 8
				&& this.budget.used() - this.leaving > limit / 2) {
			Entry next = this.queue.remove();
			ProcessShare share = next.candidate().share();
			if (share.used() - this.leavingByShare.getOrDefault(share, 0L) > share.spared()) {
				count(next.candidate(), 1);
				selected.computeIfAbsent(next.tenant(), (tenant) -> new ArrayList<>()).add(next.candidate());
			}
		}
		return selected;
	}

	private void scan(long now, long minIdle) {
		long interval = Math.max(MIN_SCAN_INTERVAL, SCAN_INTERVAL_PER_PROCESS * this.budget.processes());
		if (this.scanned && now - this.scannedAt < interval) {
			return;
		}
		this.scanned = true;
		this.scannedAt = now;
		List<Entry> found = new ArrayList<>();
		for (Tenant tenant : this.tenants) {
			for (EvictionCandidate candidate : tenant.findCandidates()) {
				long idle = now - candidate.usedAt();
				if (idle >= (candidate.woken() ? MIN_IDLE_IF_URGENT : minIdle)) {
					found.add(new Entry(tenant, candidate, candidate.woken() ? idle + WOKEN_AGE : idle));
				}
			}
		}
		found.sort(Comparator.comparingLong(Entry::age).reversed());
		this.queue.addAll(found);
	}

	private void finished(EvictionCandidate candidate) {
		synchronized (this) {
			count(candidate, -1);
		}
		this.budget.notifyTenants();
	}

	private void count(EvictionCandidate candidate, int sign) {
		long size = sign * candidate.size();
		this.inProgress += sign;
		this.leaving += size;
		this.leavingByShare.merge(candidate.share(), size,
				(before, more) -> (before + more != 0) ? before + more : null);
	}

	private record Entry(Tenant tenant, EvictionCandidate candidate, long age) {
	}

}
