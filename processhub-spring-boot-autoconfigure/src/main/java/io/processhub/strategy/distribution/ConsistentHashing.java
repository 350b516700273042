/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.strategy.distribution;

import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.HubNode;
import io.processhub.strategy.DistributionStrategy;
import io.processhub.strategy.HubView;

/**
 * Distribution strategy that places processes on a hash ring, on which every node has
 * many points (virtual nodes). When a node joins or leaves, only the processes that it
 * gains or loses are moved.
 *
 * @since 0.1.0
 */
public final class ConsistentHashing implements DistributionStrategy {

	/**
	 * The default number of points that each node has on the ring.
	 */
	public static final int DEFAULT_VIRTUAL_NODES = 2048;

	private final int virtualNodes;

	/**
	 * The most recently built ring. The next ring is derived from it, because consecutive
	 * views differ little.
	 */
	private volatile HashRing last = HashRing.EMPTY;

	/**
	 * Create a new strategy.
	 * @param virtualNodes the number of points that a node has on the ring
	 */
	public ConsistentHashing(int virtualNodes) {
		Assert.isTrue(virtualNodes > 0, "'virtualNodes' must be positive");
		this.virtualNodes = virtualNodes;
	}

	@Override
	public Placement placement(HubView view) {
		return new LazyRing(view.targets());
	}

	@Override
	public String signature() {
		return "consistent-hashing with %d virtual nodes".formatted(this.virtualNodes);
	}

	static long hash(String text) {
		long hash = 0xCBF29CE484222325L;
		for (int i = 0; i < text.length(); i++) {
			hash = (hash ^ text.charAt(i)) * 0x100000001B3L;
		}
		return mix(hash);
	}

	static long mix(long value) {
		long mixed = value + 0x9E3779B97F4A7C15L;
		mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
		mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
		return mixed ^ (mixed >>> 31);
	}

	/**
	 * Builds the ring on first use. Views change in quick succession while nodes start,
	 * and most of them are never used for placement.
	 */
	private final class LazyRing implements Placement {

		private final List<HubNode> targets;

		private volatile @Nullable HashRing ring;

		LazyRing(List<HubNode> targets) {
			this.targets = targets;
		}

		@Override
		public List<HubNode> nodes(String processId, int count) {
			HashRing made = this.ring;
			return ((made != null) ? made : build()).nodes(processId, count);
		}

		private synchronized HashRing build() {
			HashRing made = this.ring;
			if (made == null) {
				made = ConsistentHashing.this.last.with(this.targets, ConsistentHashing.this.virtualNodes);
				this.ring = made;
				ConsistentHashing.this.last = made;
			}
			return made;
		}

	}

}
