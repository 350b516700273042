/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.strategy.distribution;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.processhub.HubNode;

/**
 * An immutable hash ring with the points of all nodes. A new ring is derived from an
 * existing one by removing and adding nodes, which is cheaper than sorting all points
 * again.
 */
final class HashRing {

	/**
	 * The ring without any nodes.
	 */
	static final HashRing EMPTY = new HashRing(List.of(), new long[0], new Points(new long[0], new int[0]));

	private final List<HubNode> nodes;

	private final List<List<HubNode>> singletonLists;

	/**
	 * The seed from which the points of each node are generated.
	 */
	private final long[] seeds;

	private final Points points;

	private HashRing(List<HubNode> nodes, long[] seeds, Points points) {
		this.nodes = nodes;
		this.singletonLists = nodes.stream().map(List::of).toList();
		this.seeds = seeds;
		this.points = points;
	}

	/**
	 * Derive a ring for the given nodes, reusing the points of those that are already on
	 * this ring.
	 * @param virtualNodes the number of points per node, which must be the same as for
	 * this ring
	 */
	HashRing with(List<HubNode> nodes, int virtualNodes) {
		if (nodes.equals(this.nodes)) {
			return this;
		}
		long[] seeds = seeds(nodes);
		Map<HubNode, Integer> positions = new HashMap<>();
		for (int i = 0; i < seeds.length; i++) {
			positions.put(nodes.get(i), i);
		}
		int[] successors = new int[this.seeds.length];
		for (int i = 0; i < successors.length; i++) {
			HubNode node = this.nodes.get(i);
			int current = positions.getOrDefault(node, -1);
			successors[i] = (current >= 0 && seeds[current] == this.seeds[i]) ? current : -1;
			if (successors[i] >= 0) {
				positions.remove(node);
			}
		}
		Deque<Points> added = new ArrayDeque<>();
		positions.values().forEach((owner) -> added.add(Points.of(seeds[owner], owner, virtualNodes)));
		while (added.size() > 1) {
			added.add(added.remove().merge(added.remove(), nodes));
		}
		Points kept = this.points.of(successors);
		return new HashRing(nodes, seeds, added.isEmpty() ? kept : kept.merge(added.remove(), nodes));
	}

	/**
	 * Return the seed of each node. The seed is the hash of the node name, so that a
	 * restarted node gets the same share of the ring. If several nodes share a name,
	 * their ids are included.
	 */
	private static long[] seeds(List<HubNode> nodes) {
		Set<String> names = new HashSet<>();
		Set<String> shared = new HashSet<>();
		nodes.forEach((node) -> {
			if (!names.add(node.name())) {
				shared.add(node.name());
			}
		});
		return nodes.stream()
			.mapToLong((node) -> ConsistentHashing
				.hash(shared.contains(node.name()) ? node.name() + "/" + node.id() : node.name()))
			.toArray();
	}

	/**
	 * Return {@code count} distinct nodes for a process, or all nodes if there are fewer,
	 * in order of preference.
	 */
	List<HubNode> nodes(String processId, int count) {
		if (this.nodes.isEmpty()) {
			return List.of();
		}
		int[] owners = this.points.owners();
		int start = this.points.next(ConsistentHashing.hash(processId));
		if (count == 1) {
			return this.singletonLists.get(owners[start]);
		}
		List<HubNode> found = new ArrayList<>(Math.min(count, this.nodes.size()));
		for (int i = 0; i < owners.length && found.size() < Math.min(count, this.nodes.size()); i++) {
			HubNode node = this.nodes.get(owners[(start + i) % owners.length]);
			if (!found.contains(node)) {
				found.add(node);
			}
		}
		return found;
	}

	/**
	 * Points on the ring, sorted by hash.
	 *
	 * @param hashes the position of each point on the ring
	 * @param owners the index of the node that owns each point
	 */
	private record Points(long[] hashes, int[] owners) {

		static Points of(long seed, int owner, int count) {
			long[] hashes = new long[count];
			for (int i = 0; i < count; i++) {
				hashes[i] = ConsistentHashing.mix(seed + i);
			}
			Arrays.sort(hashes);
			int[] owners = new int[count];
			Arrays.fill(owners, owner);
			return new Points(hashes, owners);
		}

		/**
		 * Return the points of the nodes that remain on the ring.
		 * @param successors the new index of each node, or -1 to drop its points
		 */
		Points of(int[] successors) {
			long[] hashes = new long[this.hashes.length];
			int[] owners = new int[this.hashes.length];
			int size = 0;
			for (int i = 0; i < this.hashes.length; i++) {
				int owner = successors[this.owners[i]];
				if (owner >= 0) {
					hashes[size] = this.hashes[i];
					owners[size++] = owner;
				}
			}
			return new Points(Arrays.copyOf(hashes, size), Arrays.copyOf(owners, size));
		}

		Points merge(Points other, List<HubNode> nodes) {
			int size = this.hashes.length + other.hashes.length;
			Points merged = new Points(new long[size], new int[size]);
			int here = 0;
			int there = 0;
			for (int i = 0; i < size; i++) {
				boolean first = there == other.hashes.length
						|| (here < this.hashes.length && isBefore(here, other, there, nodes));
				Points from = first ? this : other;
				int next = first ? here++ : there++;
				merged.hashes[i] = from.hashes[next];
				merged.owners[i] = from.owners[next];
			}
			return merged;
		}

		private boolean isBefore(int here, Points other, int there, List<HubNode> nodes) {
			if (this.hashes[here] != other.hashes[there]) {
				return this.hashes[here] < other.hashes[there];
			}
			return nodes.get(this.owners[here]).id().compareTo(nodes.get(other.owners[there]).id()) < 0;
		}

		/**
		 * Return the index of the first point at or after the given hash, wrapping around
		 * at the end of the ring.
		 */
		int next(long hash) {
			int found = Arrays.binarySearch(this.hashes, hash);
			int position = (found >= 0) ? found : -found - 1;
			return (position < this.hashes.length) ? position : 0;
		}

	}

}
