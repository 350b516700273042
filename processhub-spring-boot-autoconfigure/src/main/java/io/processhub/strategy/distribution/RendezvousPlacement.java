/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.strategy.distribution;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

import io.processhub.HubNode;
import io.processhub.strategy.DistributionStrategy.Placement;

/**
 * Weighted rendezvous hashing. Each node gets a pseudo-random score for the process, and
 * the lowest score wins, so that nodes are chosen in proportion to their weights.
 */
final class RendezvousPlacement implements Placement {

	private final List<HubNode> nodes;

	private final double[] weights;

	private final NodeHashes hashes;

	RendezvousPlacement(List<HubNode> nodes, double[] weights) {
		this.nodes = nodes;
		this.weights = weights;
		this.hashes = new NodeHashes(nodes);
	}

	/**
	 * Return a placement in which all nodes have the same weight.
	 */
	static RendezvousPlacement even(List<HubNode> nodes) {
		return new RendezvousPlacement(nodes, nodes.stream().mapToDouble((node) -> 1).toArray());
	}

	@Override
	public List<HubNode> nodes(String processId, int count) {
		long process = NodeHashes.of(processId);
		return IntStream.range(0, this.nodes.size())
			.boxed()
			.sorted(Comparator.comparingDouble((Integer index) -> score(process, index))
				.thenComparing((index) -> this.nodes.get(index).id()))
			.limit(count)
			.map(this.nodes::get)
			.toList();
	}

	private double score(long process, int node) {
		double uniform = ((this.hashes.of(process, node) >>> 11) + 1) * 0x1p-53;
		// Use StrictMath, because all nodes must compute bit-identical scores
		double score = -StrictMath.log(uniform);
		// Give nodes with a weight of zero a huge score, so that they are chosen last
		return (this.weights[node] > 0) ? score / this.weights[node] : 1e300 * (1 + score);
	}

}
