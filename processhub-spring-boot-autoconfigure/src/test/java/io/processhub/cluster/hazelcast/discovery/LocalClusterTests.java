/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.processhub.cluster.ClusterSettings;
import io.processhub.cluster.ClusterSettings.Detection;
import io.processhub.cluster.ClusterSettings.Discovery;
import io.processhub.cluster.ClusterSettings.FailureDetection;
import io.processhub.cluster.ClusterSettings.Kubernetes;
import io.processhub.cluster.ClusterSettings.Threads;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterConfig;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterMember;
import io.processhub.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LocalCluster}, with members on the ports of one machine.
 */
@Tag("integration")
class LocalClusterTests {

	private static final int PORTS = 8;

	/**
	 * The name that clusters have which are not named after an application.
	 */
	private final String sharedName = "test-" + UUID.randomUUID();

	private final int port = FreePorts.firstOf(PORTS);

	private final ConcurrentLinkedQueue<HazelcastInstance> instances = new ConcurrentLinkedQueue<>();

	@AfterEach
	void close() {
		this.instances.forEach((instance) -> instance.getLifecycleService().terminate());
	}

	@Test
	void applicationsStayApartAndNodesOfOneFindEachOther() {
		HazelcastInstance billing = start("billing");
		HazelcastInstance shipping = start("shipping");
		assertThat(name(billing)).isEqualTo(this.sharedName + "-billing");
		assertThat(name(shipping)).isEqualTo(this.sharedName + "-shipping");
		start("billing");
		start("shipping");
		start("billing");
		awaitMembers(billing, 3);
		awaitMembers(shipping, 2);
	}

	@Test
	void nodesThatStartAtOnceAgree() {
		startAtOnce("billing", 3).forEach((instance) -> awaitMembers(instance, 3));
	}

	private List<HazelcastInstance> startAtOnce(String application, int count) {
		List<CompletableFuture<HazelcastInstance>> starts = Stream
			.generate(() -> CompletableFuture.supplyAsync(() -> start(application), (task) -> new Thread(task).start()))
			.limit(count)
			.toList();
		return starts.stream().map(CompletableFuture::join).toList();
	}

	@Test
	void nameThatACustomizerHasGivenCounts() {
		ClusterSettings settings = settings("billing");
		Config config = HazelcastClusterConfig.create(settings).setClusterName("custom-" + this.sharedName);
		assertThat(name(start(config, settings))).isEqualTo("custom-" + this.sharedName);
	}

	@Test
	void clusterThatMayHaveMembersOnOtherMachinesIsNotNamedAfterTheApplication() {
		ClusterSettings settings = settings("billing");
		Config config = HazelcastClusterConfig.create(settings);
		config.getAdvancedNetworkConfig().getJoin().getDiscoveryConfig().getDiscoveryStrategyConfigs().clear();
		assertThat(name(start(config, settings))).isEqualTo(this.sharedName);
	}

	private HazelcastInstance start(String application) {
		ClusterSettings settings = settings(application);
		return start(HazelcastClusterConfig.create(settings), settings);
	}

	private HazelcastInstance start(Config config, ClusterSettings settings) {
		return started(HazelcastClusterMember.start(config, settings, null, () -> {
		}));
	}

	private HazelcastInstance started(HazelcastInstance instance) {
		this.instances.add(instance);
		return instance;
	}

	private ClusterSettings settings(String application) {
		return new ClusterSettings(this.sharedName, this.port, true, PORTS, null, null, List.of(), Discovery.TCP_IP,
				Detection.of(FailureDetection.FAST), null, List.of(), 1, new Threads(4, 4, 1, 2, 2), application,
				new Kubernetes(null, null, null));
	}

	private static String name(HazelcastInstance instance) {
		return instance.getConfig().getClusterName();
	}

	private static void awaitMembers(HazelcastInstance instance, int count) {
		Awaitility.await()
			.atMost(Duration.ofSeconds(20))
			.until(() -> instance.getCluster().getMembers().size() == count);
	}

}
