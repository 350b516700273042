/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.strategy.synchronization;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;

import org.springframework.util.Assert;

import io.processhub.HubNode;
import io.processhub.strategy.SynchronizationStrategy;

/**
 * Synchronization strategy that sends each change to a few randomly chosen nodes, which
 * forward it in the same way. The number of messages that a node sends does not grow with
 * the cluster, but a change takes one hop for each level of the resulting tree.
 *
 * @param syncInterval how often digests are exchanged
 * @param recipients the number of nodes that each node sends to
 * @param restrictedInit whether only the owner of each directory partition initiates the
 * comparison of digests. If {@code false}, every node also fetches all digests from the
 * directory in each interval and compares them itself, without depending on messages from
 * other nodes
 * @since 0.1.0
 */
public record Gossip(Duration syncInterval, int recipients, boolean restrictedInit) implements SynchronizationStrategy {

	public Gossip {
		Assert.isTrue(recipients > 0, "'recipients' must be positive");
	}

	@Override
	public List<Relay> relays(List<HubNode> nodes, RandomGenerator random) {
		List<HubNode> shuffled = new ArrayList<>(nodes);
		Collections.shuffle(shuffled, new Random(random.nextLong()));
		int fanOut = Math.min(this.recipients, shuffled.size());
		List<Relay> relays = new ArrayList<>(fanOut);
		for (int i = 0; i < fanOut; i++) {
			List<HubNode> others = new ArrayList<>();
			for (int k = i + fanOut; k < shuffled.size(); k += fanOut) {
				others.add(shuffled.get(k));
			}
			relays.add(new Relay(shuffled.get(i), others));
		}
		return relays;
	}

	@Override
	public boolean comparesOnEveryNode() {
		return !this.restrictedInit;
	}

}
