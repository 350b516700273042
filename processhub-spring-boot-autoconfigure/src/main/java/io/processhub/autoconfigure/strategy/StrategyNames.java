/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.strategy;

import java.util.Locale;
import java.util.Set;

/**
 * Normalizes the names of built-in strategies, which may also be written in the style of
 * enum constants, such as {@code HOT_SWAP}.
 */
public final class StrategyNames {

	private static final Set<String> BUILT_IN = Set.of("consistent-hashing", "sticky", "guided", "load-balanced",
			"singularity", "replication", "cold-swap", "hot-swap", "pubsub", "gossip", "replicated-map", "divergence",
			"static-quorum", "dynamic-quorum", "majority-quorum", "store-quorum");

	private StrategyNames() {
	}

	/**
	 * Return the canonical name of a built-in strategy, or any other name unchanged.
	 */
	public static String of(String name) {
		String dashed = name.strip().replace('_', '-');
		String lowerCase = dashed.toLowerCase(Locale.ROOT);
		boolean likeEnum = dashed.equals(lowerCase) || dashed.equals(lowerCase.toUpperCase(Locale.ROOT));
		return (likeEnum && BUILT_IN.contains(lowerCase)) ? lowerCase : name;
	}

}
