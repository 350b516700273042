/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.util.Assert;

/**
 * The settings of a run. Each has a system property that starts with {@code history.}.
 *
 * @param seed the seed of the fault schedule
 * @param seconds the total length of the rounds, without the time to recover from each
 * @param nodes the number of nodes
 * @param backupCount the {@code backup-count} of the cluster
 * @param faults the types of faults to draw from
 * @param setup the discovery and the quorum strategy
 */
record HistorySettings(long seed, int seconds, int nodes, int backupCount, List<FaultType> faults, Setup setup) {

	HistorySettings {
		Assert.isTrue(seconds >= 5, "'history.seconds' must be at least 5");
		Assert.isTrue(nodes == 3 || nodes == 5 || (setup == Setup.DATABASE && (nodes == 2 || nodes == 4)),
				"'history.nodes' must be 3 or 5, or from 2 to 5 with the setup DATABASE");
		Assert.isTrue(backupCount > 0 && backupCount <= nodes / 2,
				"'history.backup-count' must be positive and at most half of the nodes");
	}

	static HistorySettings fromSystemProperties() {
		int nodes = Integer.getInteger("history.nodes", 3);
		Setup setup = Setup.valueOf(System.getProperty("history.setup", "MEMBERS").toUpperCase(Locale.ROOT));
		String faults = System.getProperty("history.faults", "");
		return new HistorySettings(Long.getLong("history.seed", System.nanoTime() & 0xFFFFFF),
				Integer.getInteger("history.seconds", 120), nodes,
				Integer.getInteger("history.backup-count", (nodes < 5) ? 1 : 2), faults.isEmpty()
						? setup.defaultFaults() : Stream.of(faults.split(",")).map(FaultType::valueOf).toList(),
				setup);
	}

	boolean hasPromotions() {
		return this.faults.stream().anyMatch(FaultType::isPromotion);
	}

	/**
	 * Return the JVM options that repeat the run.
	 */
	List<String> toOptions() {
		List<String> options = new ArrayList<>(List.of("-Dhistory.setup=" + this.setup, "-Dhistory.seed=" + this.seed,
				"-Dhistory.seconds=" + this.seconds, "-Dhistory.nodes=" + this.nodes,
				"-Dhistory.backup-count=" + this.backupCount));
		if (!this.faults.equals(this.setup.defaultFaults())) {
			options
				.add("-Dhistory.faults=" + this.faults.stream().map(FaultType::name).collect(Collectors.joining(",")));
		}
		return options;
	}

}
