/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.cluster.InMemoryNodeTable;
import io.processhub.cluster.NodeRegistration;
import io.processhub.cluster.NodeTable;
import io.processhub.cluster.NodeTable.Node;
import io.processhub.cluster.ProtocolVersion;
import io.processhub.cluster.hazelcast.TestMembers;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterMember;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link NodeTableCheck}, with real members.
 */
@Tag("integration")
class NodeTableCheckTests {

	private static final Duration SHORT_DELAY = Duration.ofSeconds(1);

	private final TestMembers members = new TestMembers();

	private final InMemoryNodeTable table = new InMemoryNodeTable(InstantSource.fixed(Instant.EPOCH));

	@AfterEach
	void stop() {
		this.members.close();
	}

	@Test
	void membersOfOneClusterHaveRowsUntilTheyShutDown() {
		HazelcastInstance first = start(this.table, SHORT_DELAY);
		start(this.table, SHORT_DELAY);
		assertThat(this.table.list()).hasSize(2).allMatch((row) -> row.node().joined());
		first.shutdown();
		assertThat(this.table.list()).hasSize(1);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void runningOrEarlierNodeAtTheSameAddressOfAnotherMachineIsRefused(boolean joined) {
		addRow(ProtocolVersion.CURRENT, joined);
		assertThatExceptionOfType(HazelcastClusterJoinException.class).isThrownBy(() -> start(this.table, SHORT_DELAY))
			.withMessageContainingAll("second cluster", "node 'peer'")
			.satisfies((ex) -> assertThat(ex.getAction()).contains("processhub.cluster.discovery", "table-prefix"));
	}

	@Test
	void runningNodeWithOtherProtocolIsRefusedWithTheUpgradeStep() {
		addRow(ProtocolVersion.CURRENT - 1, true);
		assertThatExceptionOfType(HazelcastClusterJoinException.class).isThrownBy(() -> start(this.table, SHORT_DELAY))
			.withMessageContainingAll("Node 'peer'", "Stop all nodes");
	}

	@Test
	void nodeThatWasJustKilledDelaysTheStartUntilItsRowIsStale() throws Exception {
		addRow(ProtocolVersion.CURRENT, true);
		try (ExecutorService starter = Executors.newSingleThreadExecutor()) {
			Future<HazelcastInstance> start = starter.submit(() -> start(this.table, NodeRegistration.REFUSAL_DELAY));
			Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> this.table.list().size() == 2);
			assertThat(start).isNotDone();
			this.table.advance(NodeRegistration.STALE_AGE);
			assertThat(start.get().getLifecycleService().isRunning()).isTrue();
		}
	}

	@Test
	void clusterWithAnotherDatabaseIsRefused() {
		start(new InMemoryNodeTable(), SHORT_DELAY);
		assertThatExceptionOfType(HazelcastClusterJoinException.class).isThrownBy(() -> start(this.table, SHORT_DELAY))
			.withMessageContainingAll(this.members.addresses().getFirst(), "in another database");
	}

	@Test
	void clusterWithoutStoreIsJoined() {
		this.members.start();
		assertThat(start(this.table, SHORT_DELAY).getCluster().getMembers()).hasSize(2);
	}

	private void addRow(int protocol, boolean joined) {
		this.table.register(
				new Node("peer", "peer", this.members.addresses().subList(0, 1), protocol, "5.7.0", null, joined));
		this.table.advance(Duration.ofMillis(1));
	}

	private HazelcastInstance start(NodeTable nodes, Duration refusalDelay) {
		NodeRegistration registration = new NodeRegistration(nodes, ProtocolVersion.CURRENT);
		Config config = this.members.config();
		NodeTableDiscovery.publishRowId(config, registration);
		HazelcastInstance member = this.members.register(HazelcastClusterMember.start(config, null, () -> {
		}));
		NodeTableCheck.register(member, registration, null, refusalDelay);
		return member;
	}

}
