/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.integration;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import com.hazelcast.core.LifecycleEvent.LifecycleState;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.spi.impl.NodeEngineImpl;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.processhub.ProcessHubException;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.cluster.MemberListRow;
import io.processhub.cluster.MemberListStore;
import io.processhub.core.ProcessHubTemplate;
import io.processhub.engine.HubEngineStore;
import io.processhub.integration.TestHubs.Node;
import io.processhub.strategy.partition.StoreQuorum;
import io.processhub.supervisor.CommitFaults;
import io.processhub.test.InMemoryProcessStore;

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

	private final MemberListRow memberList = new MemberListRow(System::currentTimeMillis);

	private final Set<String> withoutDatabase = ConcurrentHashMap.newKeySet();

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
		awaitMerges();
		Awaitility.await()
			.atMost(TestHubs.HEALED)
			.untilAsserted(() -> IDS
				.forEach((id) -> assertThat(second.hub().<Long>call(id, 0L).join()).as(id).isEqualTo(111)));
	}

	/**
	 * Hazelcast merges equal sides by address, so one of the two winners joins the loser.
	 * The late node sees the other winner leave before it merges itself.
	 */
	@ParameterizedTest
	@CsvSource({ "1, true, none", "1, false, none", "2, true, none", "2, false, node-2", "2, false, node-3" })
	void winnerOfTheStoreQuorumKeepsItsChangesWhenTheSplitHeals(int half, boolean olderSideWins, String lateNode) {
		this.hubs.with(new StoreQuorum()).withStores(this::store);
		List<Node> older = IntStream.range(0, half).mapToObj((i) -> this.hubs.startNode()).toList();
		List<Node> younger = IntStream.range(0, half).mapToObj((i) -> this.hubs.startNode()).toList();
		List<Node> winners = olderSideWins ? older : younger;
		List<Node> losers = olderSideWins ? younger : older;
		ProcessHubOperations loser = losers.get(0).hub();
		loser.start(IDS.stream().map((id) -> ProcessSpec.of(id, TestHubs.TALLY)).toList(), StartOptions.defaults())
			.join();
		// A side can lose both copies of a slot, and then relies on its registries
		Awaitility.await()
			.atMost(TestHubs.PATIENCE)
			.until(() -> winners.stream().allMatch((node) -> node.hub().processes().size() == IDS.size()));
		losers.forEach((node) -> this.withoutDatabase.add(node.hub().localNode().name()));
		TestHubs.split(older, younger);
		// On a busy machine, Hazelcast can split the winning side further
		List<ProcessHubTemplate> withQuorum = Awaitility.await()
			.atMost(TestHubs.HEALED)
			.until(() -> winners.stream().map(Node::hub).filter((hub) -> !hub.isPartitioned()).toList(),
					(side) -> loser.isPartitioned()
							&& side.stream().mapToInt((hub) -> hub.localProcesses().size()).sum() == IDS.size());
		addAll(withQuorum.get(0), 10);
		winners.stream()
			.filter((node) -> node.hub().localNode().name().equals(lateNode))
			.forEach(ConflictIntegrationTests::delayMerge);
		this.withoutDatabase.clear();
		this.hubs.nodes().forEach(ConflictIntegrationTests::resumeSearchForOtherClusters);
		// The first replies must have the new state already
		List<Long> counts = Awaitility.await()
			.pollInterval(Duration.ofMillis(10))
			.atMost(TestHubs.HEALED)
			.ignoreExceptionsMatching((failure) -> failure.getCause() instanceof ProcessHubException)
			.until(() -> IDS.stream().map((id) -> loser.call(id, 0L, Long.class).join()).toList(), Objects::nonNull);
		awaitMerges();
		assertThat(counts).containsOnly(10L);
	}

	/**
	 * Hazelcast can hang in a merge if the other members are terminated during that
	 * merge.
	 */
	private void awaitMerges() {
		List<Node> nodes = this.hubs.nodes();
		Awaitility.await()
			.atMost(TestHubs.HEALED)
			.until(() -> nodes.stream().allMatch((node) -> node.hub().nodes().size() == nodes.size()));
		nodes.forEach((node) -> ((HazelcastInstanceProxy) node.instance()).getOriginal()
			.getLifecycleService()
			.runUnderLifecycleLock(() -> {
			}));
	}

	private HubEngineStore store(String node) {
		MemberListStore lists = this.memberList.through((request) -> {
			Runnable reply;
			synchronized (this.memberList) {
				reply = this.withoutDatabase.contains(node) ? request::fail : request.execute();
			}
			reply.run();
		});
		return new HubEngineStore(new InMemoryProcessStore(), Runnable::run, null, Runnable::run, CommitFaults.NONE,
				lists);
	}

	private static void delayMerge(Node node) {
		node.instance().getLifecycleService().addLifecycleListener((event) -> {
			if (event.getState() == LifecycleState.MERGING) {
				Awaitility.await().pollDelay(Duration.ofMillis(500)).until(() -> true);
			}
		});
	}

	private static void resumeSearchForOtherClusters(Node node) {
		NodeEngineImpl engine = ((HazelcastInstanceProxy) node.instance()).getOriginal().node.getNodeEngine();
		engine.getExecutionService().scheduleWithRepetition(() -> {
			if (engine.getClusterService().isJoined() && engine.getClusterService().isMaster()) {
				engine.getNode().getJoiner().searchForOtherClusters();
			}
		}, 0, 4, TimeUnit.SECONDS);
	}

	private static void addAll(ProcessHubOperations hub, long amount) {
		CompletableFuture.allOf(IDS.stream().map((id) -> hub.call(id, amount)).toArray(CompletableFuture[]::new))
			.join();
	}

}
