/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;

import io.processhub.memory.HeapGauge;

/**
 * {@link HeapGauge} for the old generation of this JVM. It never requests a garbage
 * collection, because a full collection of a large heap can pause the node until the
 * cluster declares it dead.
 */
final class JvmHeapGauge implements HeapGauge {

	/**
	 * The fraction of the heap from which the old generation counts as live without a
	 * collection. A concurrent collector reports its result late, and may not get another
	 * chance.
	 */
	private static final double CRITICAL = 0.9;

	private final MemoryPoolMXBean pool;

	private final long maxHeap;

	JvmHeapGauge(MemoryPoolMXBean pool, long maxHeap) {
		this.pool = pool;
		this.maxHeap = maxHeap;
	}

	/**
	 * Create the gauge for the collector of this JVM, or one that measures nothing if the
	 * JVM does not report its collections.
	 */
	static HeapGauge create() {
		// The young pools of Serial, Parallel and G1 support no usage threshold, but
		// those of ZGC and Shenandoah do
		return ManagementFactory.getMemoryPoolMXBeans()
			.stream()
			.filter((pool) -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported()
					&& pool.isCollectionUsageThresholdSupported() && !pool.getName().contains("Young"))
			.<HeapGauge>map((pool) -> new JvmHeapGauge(pool, Runtime.getRuntime().maxMemory()))
			.findFirst()
			.orElse(NONE);
	}

	@Override
	public Reading read() {
		MemoryUsage usage = this.pool.getUsage();
		MemoryUsage collected = this.pool.getCollectionUsage();
		long occupied = usage.getUsed();
		long live = (occupied > CRITICAL * this.maxHeap) ? occupied
				: Math.min(occupied, (collected != null) ? collected.getUsed() : 0);
		return new Reading((usage.getMax() > 0) ? usage.getMax() : this.maxHeap, occupied, live);
	}

}
