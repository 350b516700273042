/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.Locale;
import java.util.Set;

/**
 * Normalizes the names of built-in strategies, which may also be written in the style of
 * enum constants, such as {@code HOT_SWAP}.
 */
final class StrategyNames {

	private static final Set<String> OWN = Set.of("consistent-hashing", "sticky", "guided", "load-balanced",
			"singularity", "replication", "cold-swap", "hot-swap", "pubsub", "gossip", "replicated-map", "divergence",
			"static-quorum", "dynamic-quorum", "majority-quorum");

	private StrategyNames() {
	}

	/**
	 * Return the canonical name of a built-in strategy, or any other name unchanged.
	 */
	static String of(String name) {
		String dashed = name.strip().replace('_', '-');
		String small = dashed.toLowerCase(Locale.ROOT);
		boolean likeEnum = dashed.equals(small) || dashed.equals(small.toUpperCase(Locale.ROOT));
		return (likeEnum && OWN.contains(small)) ? small : name;
	}

}
