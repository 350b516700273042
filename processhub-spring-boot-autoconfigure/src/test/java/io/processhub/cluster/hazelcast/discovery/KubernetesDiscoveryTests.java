/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import com.hazelcast.config.Config;
import com.hazelcast.config.DiscoveryStrategyConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.cluster.ClusterSettings;
import io.processhub.cluster.ClusterSettings.Detection;
import io.processhub.cluster.ClusterSettings.Discovery;
import io.processhub.cluster.ClusterSettings.FailureDetection;
import io.processhub.cluster.ClusterSettings.Kubernetes;
import io.processhub.cluster.ClusterSettings.Threads;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterConfig;
import io.processhub.testing.FakeKubernetes;
import io.processhub.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for members that find each other through Kubernetes. Each has a loopback address
 * of its own, as pods have, and all have the same port.
 */
@Tag("integration")
@EnabledOnOs(value = OS.LINUX, disabledReason = "Other systems have one loopback address")
@ExtendWith(OutputCaptureExtension.class)
class KubernetesDiscoveryTests {

	private final String name = "test-" + UUID.randomUUID();

	private final int port = FreePorts.next();

	private final List<HazelcastInstance> pods = new ArrayList<>();

	@AfterEach
	void terminate() {
		this.pods.forEach((pod) -> pod.getLifecycleService().terminate());
	}

	@Test
	void podsBehindAHeadlessServiceFindEachOther(CapturedOutput output) {
		List<String> records = new CopyOnWriteArrayList<>();
		HazelcastInstance first = startWithDns("127.0.0.2", records);
		assertThat(first.getCluster().getMembers()).as("before there is a record").hasSize(1);
		OpenPortDiscovery.attach(first);
		assertThat(output).contains("no address is known for [hub.shop.svc] of 'service-dns'");
		records.addAll(List.of("127.0.0.2", "127.0.0.3", "127.0.0.4"));
		startWithDns("127.0.0.3", records);
		startWithDns("127.0.0.4", records);
		awaitCluster();
	}

	@Test
	void podWhoseRecordComesLateJoins() {
		List<String> records = new CopyOnWriteArrayList<>();
		startWithDns("127.0.0.2", records);
		startWithDns("127.0.0.3", records);
		assertThat(this.pods).allSatisfy((pod) -> assertThat(pod.getCluster().getMembers()).hasSize(1));
		records.addAll(List.of("127.0.0.2", "127.0.0.3"));
		awaitCluster();
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "endpointslices" })
	void podsOfAServiceFindEachOtherWhateverTheyExpose(String refused) {
		try (FakeKubernetes api = new FakeKubernetes("hub").withPods("127.0.0.2", "127.0.0.3").refusing(refused, 403)) {
			startWithApi("127.0.0.2", api, new Kubernetes(null, "hub", "shop"));
			startWithApi("127.0.0.3", api, new Kubernetes(null, "hub", "shop"));
			awaitCluster();
		}
	}

	@Test
	void allPodsOfTheNamespaceAreMembersIfThereIsNoService() {
		try (FakeKubernetes api = new FakeKubernetes("hub").withPods("127.0.0.2", "127.0.0.3")) {
			startWithApi("127.0.0.2", api, new Kubernetes(null, null, "shop"));
			startWithApi("127.0.0.3", api, new Kubernetes(null, null, "shop"));
			awaitCluster();
		}
	}

	private void awaitCluster() {
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.untilAsserted(() -> assertThat(this.pods)
				.allSatisfy((pod) -> assertThat(pod.getCluster().getMembers()).hasSameSizeAs(this.pods)));
	}

	private HazelcastInstance startWithDns(String address, List<String> records) {
		Config config = config(new Kubernetes("hub.shop.svc", null, null));
		MemberHosts hosts = new MemberHosts(List.of("hub.shop.svc"), this.port, 1, (name) -> resolve(name, records));
		config.getAdvancedNetworkConfig()
			.getJoin()
			.getDiscoveryConfig()
			.setDiscoveryStrategyConfigs(
					List.of(new DiscoveryStrategyConfig(new OpenPortDiscovery(hosts, "service-dns"))));
		return start(address, config);
	}

	private static InetAddress[] resolve(String name, List<String> records) throws UnknownHostException {
		List<InetAddress> addresses = new ArrayList<>();
		for (String each : records) {
			addresses.add(InetAddress.getByName(each));
		}
		if (addresses.isEmpty()) {
			throw new UnknownHostException(name);
		}
		return addresses.toArray(InetAddress[]::new);
	}

	private void startWithApi(String address, FakeKubernetes api, Kubernetes kubernetes) {
		Config config = config(kubernetes);
		api.discovery().forEach(config.getAdvancedNetworkConfig().getJoin().getKubernetesConfig()::setProperty);
		HazelcastClusterConfig.check(config);
		start(address, config);
	}

	private HazelcastInstance start(String address, Config config) {
		HazelcastInstance pod = Hazelcast
			.newHazelcastInstance(config.setProperty("hazelcast.local.localAddress", address));
		this.pods.add(pod);
		assertThat(pod.getCluster().getLocalMember().getSocketAddress().getHostString()).isEqualTo(address);
		return pod;
	}

	private Config config(Kubernetes kubernetes) {
		return HazelcastClusterConfig.create(new ClusterSettings(this.name, this.port, false, 1, "127.0.0.1", null,
				List.of(), Discovery.KUBERNETES, Detection.of(FailureDetection.FAST), null, List.of(), 1,
				new Threads(1, 1, 1, 2, 2), null, kubernetes));
	}

}
