/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.integration;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.spi.impl.NodeEngineImpl;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.processhub.ProcessHubOperations;
import io.processhub.integration.TestHubs.Node;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Integration tests for processes that both sides of a split have run.
 */
@Tag("integration")
class ConflictIntegrationTests {

	private static final List<String> IDS = IntStream.range(0, 60).mapToObj((i) -> "p" + i).toList();

	/**
	 * A periodic search for other clusters could heal the split before the test has used
	 * both sides.
	 */
	private final TestHubs hubs = new TestHubs(4,
			(config) -> config.setProperty("hazelcast.merge.first.run.delay.seconds", "3600"));

	@AfterEach
	void close() {
		this.hubs.close();
	}

	@Test
	void whatBothSidesHaveDoneIsMergedWhenTheSplitHeals() {
		Node first = this.hubs.startNode();
		Node second = this.hubs.startNode();
		Node third = this.hubs.startNode();
		TestHubs.startCounters(first.hub(), IDS);
		addAll(first.hub(), 1);
		TestHubs.split(first.instance(), third.instance());
		Awaitility.await()
			.pollInterval(Duration.ofMillis(10))
			.atMost(TestHubs.PATIENCE)
			.until(() -> third.hub().localProcesses().size() == IDS.size()
					&& first.hub().localProcesses().size() + second.hub().localProcesses().size() == IDS.size());
		addAll(first.hub(), 10);
		addAll(third.hub(), 100);
		resumeSearchForOtherClusters(third);
		Awaitility.await()
			.atMost(TestHubs.HEALED)
			.until(() -> this.hubs.nodes().stream().allMatch((node) -> node.hub().nodes().size() == 3));
		Awaitility.await()
			.atMost(TestHubs.HEALED)
			.untilAsserted(() -> IDS
				.forEach((id) -> assertThat(second.hub().<Long>call(id, 0L).join()).as(id).isEqualTo(111)));
	}

	private static void resumeSearchForOtherClusters(Node node) {
		NodeEngineImpl engine = ((HazelcastInstanceProxy) node.instance()).getOriginal().node.getNodeEngine();
		engine.getExecutionService().scheduleWithRepetition(() -> {
			if (engine.getClusterService().isJoined() && engine.getClusterService().getSize() == 1) {
				engine.getNode().getJoiner().searchForOtherClusters();
			}
		}, 0, 4, TimeUnit.SECONDS);
	}

	private static void addAll(ProcessHubOperations hub, long amount) {
		CompletableFuture.allOf(IDS.stream().map((id) -> hub.call(id, amount)).toArray(CompletableFuture[]::new))
			.join();
	}

}
