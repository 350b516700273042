/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.simulation.Seeds;
import io.processhub.strategy.PartitionToleranceStrategy;
import io.processhub.strategy.partition.MajorityQuorum;
import io.processhub.strategy.partition.StaticQuorum;
import io.processhub.strategy.partition.StoreQuorum;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Lets two nodes compete for one register, without a directory, while messages are lost,
 * duplicated and reordered, and nodes are partitioned, paused, drained and restarted.
 * <ul>
 * <li>D2: an instance serves no call that arrives after a newer instance has
 * started.</li>
 * <li>D8: all replies belong to one history, and each contains the changes that were
 * acknowledged before its call.</li>
 * <li>D9: an instance starts with all acknowledged changes, and only once its holders and
 * a majority know its holder set. Each acknowledged state has all its backups.</li>
 * <li>Progress: calls and takeovers succeed during the faults, and any node can take over
 * afterwards.</li>
 * </ul>
 */
class RegisterSimulationTests {

	@ParameterizedTest(name = "{0} nodes, {1} backups")
	@CsvSource({ "3, 1", "4, 1", "5, 1", "5, 2" })
	void competingNodesKeepOneHistory(int size, int backupCount) {
		explore(size, backupCount,
				(seed) -> (seed % 2 == 0) ? new StaticQuorum(size / 2 + 1, true) : new MajorityQuorum(size, true));
	}

	@ParameterizedTest(name = "{0} nodes")
	@ValueSource(ints = { 2, 3, 4 })
	void competingNodesKeepOneHistoryUnderAMemberList(int size) {
		explore(size, 1, (seed) -> new StoreQuorum());
	}

	private static void explore(int size, int backupCount, LongFunction<PartitionToleranceStrategy> quorums) {
		long[] seeds = Seeds.of(10).toArray();
		List<String> failures = new ArrayList<>();
		int acknowledgements = 0;
		int takeovers = 0;
		int restarts = 0;
		for (long seed : seeds) {
			try (RegisterCluster cluster = new RegisterCluster(quorums.apply(seed), backupCount, seed)) {
				RegisterExploration run = new RegisterExploration(cluster, size, seed);
				run.explore();
				acknowledgements += run.history.acknowledgements;
				takeovers += run.history.takeovers;
				restarts += cluster.started.size() - size;
				run.recover();
				run.history.violations.stream()
					.findFirst()
					.ifPresent((first) -> failures.add("-Dsimulation.seed=" + seed + ": " + first));
			}
			catch (RuntimeException | AssertionError ex) {
				throw new AssertionError("-Dsimulation.seed=" + seed + ": " + ex, ex);
			}
		}
		System.out.printf("%d seeds with %d nodes and %d backups: %d replies, %d takeovers, %d restarts%n",
				seeds.length, size, backupCount, acknowledgements, takeovers, restarts);
		assertThat(failures).isEmpty();
		if (seeds.length >= 10) {
			assertThat(acknowledgements).as("replies during faults").isGreaterThan(5 * seeds.length);
			assertThat(takeovers).as("takeovers during faults").isGreaterThan(seeds.length);
			assertThat(restarts).as("restarts").isPositive();
		}
	}

}
