/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.strategy.distribution;

import java.util.List;

import io.processhub.HubNode;

/**
 * Computes a hash for each pair of process and node. All nodes get the same results.
 */
final class NodeHashes {

	private final long[] seeds;

	NodeHashes(List<HubNode> nodes) {
		this.seeds = nodes.stream().mapToLong((node) -> ConsistentHashing.hash(node.id())).toArray();
	}

	/**
	 * Return the hash of a process id, to be passed to {@link #of(long, int)}.
	 */
	static long of(String processId) {
		return ConsistentHashing.hash(processId);
	}

	/**
	 * Combine the hash of a process with the node at the given index.
	 */
	long of(long processHash, int node) {
		return ConsistentHashing.mix(processHash ^ this.seeds[node]);
	}

}
