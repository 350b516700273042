/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.memory;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import org.springframework.util.Assert;

/**
 * The memory limit that the active processes of all hubs on a node share. Each process
 * counts with its estimated size, which includes a fixed overhead, so the budget also
 * bounds the number of processes. Thread-safe.
 * <p>
 * The usage determines what happens:
 * <ul>
 * <li>Above 5/8 of the limit, {@link LruEviction} passivates processes.</li>
 * <li>At 7/8, no further process is admitted. The last eighth is divided equally among
 * the process types, so that each type can run a few processes, whatever the others use
 * (see {@link ProcessShare#room()}).</li>
 * </ul>
 * A running process may always grow, so the usage can exceed the limit. While the heap is
 * almost full, {@link HeapLimit} lowers the limit.
 */
public final class ProcessBudget {

	private final long configured;

	private final HeapLimit heap;

	private final AtomicLong used = new AtomicLong();

	private final AtomicLong reserved = new AtomicLong();

	private final AtomicInteger processes = new AtomicInteger();

	private final AtomicInteger waiting = new AtomicInteger();

	private final List<Tenant> tenants = new CopyOnWriteArrayList<>();

	private final List<ProcessShare> shares = new CopyOnWriteArrayList<>();

	private final LruEviction eviction = new LruEviction(this, this.tenants);

	/**
	 * Create a budget.
	 * @param limit the limit in bytes
	 */
	public ProcessBudget(long limit, HeapGauge heap) {
		Assert.isTrue(limit > 0, "'limit' must be positive");
		this.configured = limit;
		this.heap = new HeapLimit(heap);
	}

	/**
	 * Create a budget that counts processes, but admits all and passivates none.
	 */
	public static ProcessBudget unlimited() {
		return new ProcessBudget(Long.MAX_VALUE, HeapGauge.NONE);
	}

	public boolean isLimited() {
		return this.configured != Long.MAX_VALUE;
	}

	/**
	 * Return the current limit in bytes.
	 */
	public long limit() {
		return Math.min(this.configured, this.heap.get());
	}

	/**
	 * Return whether the limit is lower than configured, because the heap is almost full.
	 */
	public boolean isLoweredByHeap() {
		return this.heap.get() < this.configured;
	}

	/**
	 * Return the estimated size of the active processes, in bytes.
	 */
	public long used() {
		return this.used.get();
	}

	/**
	 * Add the share of a process type.
	 * @param passivatable whether the processes of the type can be passivated without
	 * losing their state
	 * @param guess the size to assume for a process until the first ones are measured
	 */
	public ProcessShare addShare(boolean passivatable, long guess) {
		ProcessShare share = new ProcessShare(this, passivatable, guess);
		this.shares.add(share);
		return share;
	}

	public void removeShare(ProcessShare share) {
		this.shares.remove(share);
		share.releaseAll();
	}

	public void add(Tenant tenant) {
		this.tenants.add(tenant);
	}

	public void remove(Tenant tenant) {
		this.tenants.remove(tenant);
	}

	/**
	 * Read the heap and end the reservations that have expired.
	 * @param now the current value of the monotonic clock
	 */
	public void refresh(long now) {
		this.heap.update(now, used(), processes());
		if (reserved() > 0) {
			this.shares.forEach((share) -> share.expire(now));
		}
	}

	/**
	 * Begin to passivate processes if the usage is too high.
	 * @param now the current value of the monotonic clock
	 */
	public void makeRoom(long now) {
		this.eviction.run(now);
	}

	/**
	 * Return whether room may become free without the application stopping a process.
	 */
	public boolean mayGainRoom() {
		return reserved() > 0 || this.shares.stream().anyMatch(ProcessShare::isEvictable);
	}

	/**
	 * Change the number of processes that wait for room. While there are any, the tenants
	 * are notified of each change of the usage.
	 */
	public void addWaiting(int change) {
		this.waiting.addAndGet(change);
	}

	boolean isUnderPressure() {
		return used() > limit() / 8 * 5;
	}

	/**
	 * Return the bytes that are reserved for starting processes.
	 */
	public long reserved() {
		return this.reserved.get();
	}

	int processes() {
		return this.processes.get();
	}

	/**
	 * Return the bytes that each type may use regardless of the other types.
	 */
	long guaranteed() {
		return limit() / 8 / Math.max(1, this.shares.size());
	}

	void change(long used, long reserved, int processes) {
		this.used.addAndGet(used);
		this.reserved.addAndGet(reserved);
		this.processes.addAndGet(processes);
		if ((used > 0) ? isUnderPressure() : reserved <= 0 && this.waiting.get() > 0) {
			notifyTenants();
		}
	}

	void notifyTenants() {
		this.tenants.forEach(Tenant::usageChanged);
	}

	/**
	 * A hub whose processes count against the budget.
	 */
	public interface Tenant {

		/**
		 * Arrange a call of {@link ProcessBudget#makeRoom}, and the admission of waiting
		 * processes. The caller may hold the monitor of a process.
		 */
		void usageChanged();

		/**
		 * Return the processes that could be passivated now.
		 */
		List<EvictionCandidate> findCandidates();

		/**
		 * Passivate those of the processes that have not been used since they were found.
		 * @param listener must be called once for each candidate, whether or not it was
		 * passivated
		 */
		void evict(List<EvictionCandidate> candidates, Consumer<EvictionCandidate> listener);

	}

}
