/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

import com.hazelcast.cluster.ClusterState;
import com.hazelcast.cluster.impl.MemberImpl;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.cluster.MemberInfo;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.internal.cluster.impl.ClusterStateChange;
import com.hazelcast.internal.cluster.impl.MembersView;
import com.hazelcast.internal.services.CoreService;
import com.hazelcast.internal.services.SplitBrainHandlerService;
import com.hazelcast.spi.impl.servicemanager.impl.ServiceManagerImpl;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.cluster.hazelcast.FaultyNetwork;
import io.processhub.cluster.hazelcast.TestMembers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link MastershipWatchdog} and {@link ClusterStateRepair}.
 */
@Tag("slow")
class MastershipWatchdogTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private final TestMembers members = new TestMembers(3);

	private final FaultyNetwork network = new FaultyNetwork();

	@AfterEach
	void terminate() {
		this.members.close();
	}

	@Test
	void memberClaimsTheMastershipAfterALateMemberListHasLeftItAloneWithASuspectedMaster() {
		List<HazelcastInstance> instances = IntStream.range(0, 3).mapToObj((index) -> start()).toList();
		awaitOneCluster(instances);
		ClusterServiceImpl youngest = (ClusterServiceImpl) instances.get(2).getCluster();
		List<MemberImpl> all = List.copyOf(youngest.getMemberImpls());
		MemberImpl master = all.get(0);
		this.network.drop(this.members.port(0), this.members.port(2));
		this.network.drop(this.members.port(1), this.members.port(2));
		// A heartbeat that is still being processed would clear the suspicion
		await().atMost(TIMEOUT)
			.until(() -> youngest.getClusterTime()
					- youngest.getClusterHeartbeatManager().getLastHeartbeatTime(master) > 1500);
		youngest.suspectMember(master, "The master is silent", false);
		MembersView late = new MembersView(youngest.getMemberListVersion() + 1,
				List.of(new MemberInfo(master), new MemberInfo(all.get(2))));
		youngest.updateMembers(late, master.getAddress(), master.getUuid(), all.get(2).getUuid());
		assertThat(youngest.getMembers()).doesNotContain(all.get(1));
		await().atMost(TIMEOUT).until(youngest::isMaster);
		this.network.heal();
		awaitOneCluster(instances);
	}

	@Test
	void memberThatFindsNoOtherMemberDuringAMergeCompletesTheMergeAlone() {
		List<HazelcastInstance> instances = List.of(start(), start());
		awaitOneCluster(instances);
		HazelcastInstance younger = instances.get(1);
		int key = putOn(younger);
		ClusterServiceImpl cluster = (ClusterServiceImpl) younger.getCluster();
		// The merge begins before the missing heartbeats reveal the crash
		instances.get(0).getLifecycleService().terminate();
		merge(cluster);
		assertThat(cluster.getMembers()).hasSize(1);
		assertThat(younger.getMap("values").get(key)).isEqualTo("kept");
		awaitOneCluster(List.of(younger, start()));
	}

	@Test
	void clusterThatWasFrozenForAMergeRecoversIfItsMasterCrashes() {
		List<HazelcastInstance> instances = List.of(this.members.start(), this.members.start());
		// Opening a hub starts the watchdog
		instances.forEach((instance) -> this.members.open(instance, "hub"));
		awaitOneCluster(instances);
		HazelcastInstance master = instances.get(0);
		HazelcastInstance younger = instances.get(1);
		int key = putOn(master);
		freeze(master);
		master.getLifecycleService().terminate();
		assertThat(younger.getMap("values").getAsync(key)).succeedsWithin(TIMEOUT).isEqualTo("kept");
		awaitOneCluster(List.of(younger, start()));
	}

	@Test
	void mergeKeepsItsDataIfTheNewMasterFreezesTheClusterAndLeaves() {
		List<HazelcastInstance> instances = List.of(start(), start());
		awaitOneCluster(instances);
		HazelcastInstance master = instances.get(0);
		HazelcastInstance younger = instances.get(1);
		IntStream.range(0, 1000).forEach((key) -> younger.getMap("values").set(key, "kept"));
		this.members.awaitBackups();
		Set<Object> owned = Set.copyOf(younger.getMap("values").localKeySet());
		ClusterServiceImpl cluster = (ClusterServiceImpl) younger.getCluster();
		BeforeMapMerge fault = () -> () -> {
			// Only the merge can restore the entries
			master.getMap("values").clear();
			freeze(master);
			master.getLifecycleService().terminate();
		};
		((ServiceManagerImpl) cluster.getNodeEngine().getServiceManager()).registerService("fault", fault);
		merge(cluster);
		assertThat(master.getLifecycleService().isRunning()).isFalse();
		assertThat(younger.getMap("values").getAll(owned)).isNotEmpty().containsOnlyKeys(owned);
	}

	@ParameterizedTest(name = "the lock expires after {0} ms")
	@ValueSource(longs = { 2_000, 600_000 })
	void partitionsAreReassignedIfTheMasterIsLostWhileItLocksTheClusterState(long lease) {
		List<HazelcastInstance> instances = List.of(start(), start());
		awaitOneCluster(instances);
		HazelcastInstance younger = instances.get(1);
		int key = putOn(instances.get(0));
		this.members.awaitBackups();
		ClusterServiceImpl cluster = (ClusterServiceImpl) younger.getCluster();
		MemberImpl master = cluster.getMember(cluster.getMasterAddress());
		cluster.getClusterStateManager()
			.lockClusterState(ClusterStateChange.from(ClusterState.FROZEN), master.getAddress(), UUID.randomUUID(),
					lease, cluster.getMemberListVersion(),
					cluster.getNodeEngine().getPartitionService().getPartitionStateStamp());
		instances.get(0).getLifecycleService().terminate();
		cluster.suspectMember(master, "The master has crashed", true);
		assertThat(younger.getMap("values").getAsync(key)).succeedsWithin(TIMEOUT).isEqualTo("kept");
	}

	private static void merge(ClusterServiceImpl cluster) {
		Thread merge = new Thread(() -> cluster.merge(null));
		merge.start();
		try {
			await().atMost(TIMEOUT).until(() -> !merge.isAlive());
		}
		finally {
			// A member cannot be terminated while its merge hangs
			merge.interrupt();
		}
	}

	private static int putOn(HazelcastInstance owner) {
		owner.getMap("values").set(-1, "assigns the partitions");
		int key = IntStream.range(0, 1000)
			.filter((each) -> owner.getPartitionService().getPartition(each).getOwner().localMember())
			.findFirst()
			.orElseThrow();
		owner.getMap("values").set(key, "kept");
		return key;
	}

	/**
	 * Take the first step of a merge, which Hazelcast rejects while partitions migrate.
	 */
	private void freeze(HazelcastInstance master) {
		this.members.awaitBackups();
		await().atMost(TIMEOUT)
			.ignoreException(IllegalStateException.class)
			.untilAsserted(() -> master.getCluster().changeClusterState(ClusterState.FROZEN));
	}

	private HazelcastInstance start() {
		Config config = this.members.config();
		// A failed connection would raise the suspicion again
		config.setProperty("hazelcast.connection.monitor.max.faults", "1000000");
		HazelcastInstance instance = this.members.register(this.network.start(config));
		OpenPortDiscovery.attach(instance);
		MastershipWatchdog.start(instance);
		return instance;
	}

	private static void awaitOneCluster(List<HazelcastInstance> instances) {
		await().atMost(TIMEOUT)
			.until(() -> instances.stream()
				.allMatch((each) -> each.getCluster().getMembers().size() == instances.size()));
	}

	/**
	 * Supplies a task that runs after a merging member has joined, and before that member
	 * sends the entries of its maps.
	 */
	private interface BeforeMapMerge extends SplitBrainHandlerService, CoreService {

	}

}
