/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.strategy;

import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

import io.processhub.HubNode;

/**
 * Strategy that decides how changes to the registry, each node's local copy of the
 * process directory, reach the other nodes. Nodes also exchange digests (checksums of the
 * directory) periodically, to detect and repair lost changes. Implementations must be
 * thread-safe.
 *
 * @since 0.1.0
 */
public interface SynchronizationStrategy {

	/**
	 * Return the channel through which changes are sent to the other nodes. Must always
	 * return the same value.
	 * @return the channel, by default {@link Channel#MESSAGES}
	 */
	default Channel channel() {
		return Channel.MESSAGES;
	}

	/**
	 * Compute how a message is relayed to the given nodes. Applies to digests, and also
	 * to changes if the channel is {@link Channel#MESSAGES}.
	 * @param nodes the nodes to reach
	 * @param random the source of randomness to use
	 * @return the nodes that this node sends to directly, each with the nodes that it
	 * forwards the message to; every node should appear exactly once
	 */
	List<Relay> relays(List<HubNode> nodes, RandomGenerator random);

	/**
	 * Return how often digests are exchanged.
	 * @return the interval
	 */
	Duration syncInterval();

	/**
	 * Return whether every node fetches the digests of the whole directory in each
	 * interval and compares them with its registry. This is in addition to the digests
	 * that it receives from the owners of the directory's partitions.
	 * @return {@code true} if every node fetches and compares the digests itself;
	 * {@code false} by default
	 */
	default boolean comparesOnEveryNode() {
		return false;
	}

	/**
	 * The channels through which changes can be sent.
	 */
	enum Channel {

		/**
		 * Changes are sent as messages to the nodes that {@link #relays} returns.
		 */
		MESSAGES,

		/**
		 * Changes are written to a Hazelcast replicated map, of which every member has a
		 * copy. Nodes whose strategy uses another channel do not read the map.
		 */
		REPLICATED_MAP

	}

	/**
	 * A node that receives a message and forwards it to other nodes.
	 *
	 * @param node the receiving node
	 * @param others the nodes that it forwards the message to, using its own strategy
	 */
	record Relay(HubNode node, List<HubNode> others) {

		public Relay {
			others = List.copyOf(others);
		}

	}

}
