/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.bootstrap;

import java.net.BindException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import com.hazelcast.config.Config;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.InterfacesConfig;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.KubernetesConfig;
import com.hazelcast.config.MapConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.spi.properties.HazelcastProperties;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import io.processhub.cluster.ClusterSettings;
import io.processhub.cluster.ClusterSettings.Detection;
import io.processhub.cluster.ClusterSettings.Discovery;
import io.processhub.cluster.ClusterSettings.FailureDetection;
import io.processhub.cluster.ClusterSettings.Kubernetes;
import io.processhub.cluster.ClusterSettings.Threads;
import io.processhub.cluster.hazelcast.SlotMergePolicy;
import io.processhub.cluster.hazelcast.discovery.KubernetesDiscovery;
import io.processhub.cluster.hazelcast.discovery.OpenPortDiscovery;
import io.processhub.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Tests for {@link HazelcastClusterConfig}.
 */
@Tag("integration")
class HazelcastClusterConfigTests {

	@Test
	void nothingIsLeftToTheOutside() {
		Config config = HazelcastClusterConfig.create(settings(5701, null, List.of(), Discovery.TCP_IP));
		assertThat(config.getClusterName()).isEqualTo("name");
		assertThat(config.getProperty("hazelcast.phone.home.enabled")).isEqualTo("false");
		assertThat(config.getProperty("hazelcast.shutdownhook.enabled")).isEqualTo("false");
		assertThat(config.getProperty("hazelcast.socket.bind.any")).isEqualTo("false");
		assertThat(config.getProperty("hazelcast.socket.client.bind")).isEqualTo("false");
		assertThat(config.getJetConfig().isEnabled()).isFalse();
		assertThat(config.getMetricsConfig().isEnabled()).isFalse();
		assertThat(config.getAdvancedNetworkConfig().isEnabled()).isTrue();
		assertThat(config.getAdvancedNetworkConfig().getEndpointConfigs()).containsOnlyKeys(EndpointQualifier.MEMBER);
		assertThat(interfaces(config).getInterfaces()).containsExactly("127.0.0.1");
		JoinConfig join = config.getAdvancedNetworkConfig().getJoin();
		assertThat(join.getMulticastConfig().isEnabled()).isFalse();
		assertThat(join.getTcpIpConfig().isEnabled()).isFalse();
		assertThat(join.isAutoDetectionEnabled()).isFalse();
		assertThat(join.getKubernetesConfig().isEnabled()).isFalse();
		assertThat(config.getSerializationConfig().getJavaSerializationFilterConfig().isDefaultsDisabled()).isTrue();
	}

	@Test
	void directoryAndExecutorsOfEveryHubAreConfigured() {
		ClusterSettings settings = settings(5701, null, List.of(), Discovery.NONE);
		Config config = HazelcastClusterConfig.create(settings);
		MapConfig directory = config.findMapConfig("processhub.any-hub.directory");
		assertThat(directory.getInMemoryFormat()).isEqualTo(InMemoryFormat.OBJECT);
		assertThat(directory.getBackupCount()).isEqualTo(2);
		assertThat(directory.getMergePolicyConfig().getPolicy()).isEqualTo(SlotMergePolicy.class.getName());
		assertThat(config.findExecutorConfig("processhub.any-hub.control").getPoolSize()).isEqualTo(3);
		assertThat(config.findExecutorConfig("processhub.any-hub.messages").getPoolSize()).isEqualTo(5);
		assertThat(config.findExecutorConfig("processhub.any-hub.replies").isStatisticsEnabled()).isFalse();
		assertThat(config.getMemberAttributeConfig().getAttribute("processhub.node-name")).isEqualTo("green");
	}

	@ParameterizedTest
	@EnumSource(FailureDetection.class)
	void presetsAndOverridesOfFailureDetectionApply(FailureDetection preset) {
		Detection detection = Detection.of(preset, null, Duration.ofSeconds(77), null, 9, null, null);
		Config config = HazelcastClusterConfig
			.create(new ClusterSettings("name", 5701, true, 10, null, null, List.of(), Discovery.TCP_IP, detection,
					null, List.of(), 1, Threads.defaults(), null, new ClusterSettings.Kubernetes(null, null, null)));
		assertThat(config.getProperty("hazelcast.max.no.heartbeat.seconds")).isEqualTo("77");
		assertThat(config.getProperty("hazelcast.connection.monitor.max.faults")).isEqualTo("9");
		assertThat(config.getProperty("hazelcast.heartbeat.interval.seconds"))
			.isEqualTo(String.valueOf(Detection.of(preset).heartbeatInterval().toSeconds()));
		assertThat(config.getProperty("hazelcast.connection.monitor.interval"))
			.isEqualTo(String.valueOf(Detection.of(preset).connectionMonitorInterval().toMillis()));
	}

	@ParameterizedTest
	@EnumSource(FailureDetection.class)
	void memberThatMissesTheOldestLateHasTimeToFollowTheNext(FailureDetection preset) {
		Detection detection = Detection.of(preset);
		Config config = HazelcastClusterConfig
			.create(new ClusterSettings("name", 5701, true, 10, null, null, List.of(), Discovery.TCP_IP, detection,
					null, List.of(), 1, Threads.defaults(), null, new ClusterSettings.Kubernetes(null, null, null)));
		// Hazelcast takes the seconds for the number of attempts, too
		long attempts = Long.parseLong(config.getProperty("hazelcast.mastership.claim.timeout.seconds"));
		long pause = Long.parseLong(config.getProperty("hazelcast.invocation.retry.pause.millis"));
		assertThat(Duration.ofMillis(attempts * pause)).isGreaterThan(detection.heartbeatInterval().multipliedBy(2));
	}

	@ParameterizedTest
	@EnumSource(FailureDetection.class)
	void retriesOutlastTheFailureDetectionButDoNotBlockTheNextMergeForLong(FailureDetection preset) {
		Detection detection = Detection.of(preset);
		Config config = HazelcastClusterConfig
			.create(new ClusterSettings("name", 5701, true, 10, null, null, List.of(), Discovery.TCP_IP, detection,
					null, List.of(), 1, Threads.defaults(), null, new ClusterSettings.Kubernetes(null, null, null)));
		long retries = Long.parseLong(config.getProperty("hazelcast.invocation.max.retry.count"));
		long pause = Long.parseLong(config.getProperty("hazelcast.invocation.retry.pause.millis"));
		Duration needed = detection.maxNoHeartbeat().multipliedBy(3);
		assertThat(Duration.ofMillis(retries * pause)).isBetween(needed, needed.plusSeconds(30));
	}

	@ParameterizedTest
	@EnumSource(FailureDetection.class)
	void lostMigrationTimesOutBeforeTheOperationsOnItsPartitionGiveUp(FailureDetection preset) {
		Config config = HazelcastClusterConfig.create(new ClusterSettings("name", 5701, true, 10, null, null, List.of(),
				Discovery.TCP_IP, Detection.of(preset), null, List.of(), 1, Threads.defaults(), null,
				new ClusterSettings.Kubernetes(null, null, null)));
		HazelcastProperties properties = new HazelcastProperties(config);
		assertThat(properties.getMillis(ClusterProperty.PARTITION_MIGRATION_TIMEOUT)
				+ properties.getMillis(ClusterProperty.OPERATION_CALL_TIMEOUT_MILLIS))
			.isLessThan(properties.getMillis(ClusterProperty.INVOCATION_RETRY_PAUSE)
					* properties.getInteger(ClusterProperty.INVOCATION_MAX_RETRY_COUNT));
	}

	@ParameterizedTest
	@CsvSource({ "FAST, 5", "BALANCED, 5", "WAN, 12" })
	void connectionAttemptsTimeOutButDoNotPreemptTheFailureDetection(FailureDetection preset, int seconds) {
		Config config = HazelcastClusterConfig.create(new ClusterSettings("name", 5701, true, 10, null, null, List.of(),
				Discovery.TCP_IP, Detection.of(preset), null, List.of(), 1, Threads.defaults(), null,
				new ClusterSettings.Kubernetes(null, null, null)));
		assertThat(config.getAdvancedNetworkConfig()
			.getEndpointConfigs()
			.get(EndpointQualifier.MEMBER)
			.getSocketConnectTimeoutSeconds()).isEqualTo(seconds);
	}

	@Test
	void discoveryAndInterfaceGoTogether() {
		Config multicast = HazelcastClusterConfig.create(settings(5701, "10.3.*.*", List.of(), Discovery.MULTICAST));
		assertThat(multicast.getAdvancedNetworkConfig().getJoin().getMulticastConfig().isEnabled()).isTrue();
		assertThat(interfaces(multicast).getInterfaces()).containsExactly("10.3.*.*");
		assertThatIllegalArgumentException()
			.isThrownBy(
					() -> HazelcastClusterConfig.create(settings(5701, null, List.of("10.3.0.7"), Discovery.TCP_IP)))
			.withMessageContaining("10.3.0.7")
			.withMessageContaining("interface");
	}

	@Test
	void customizerMayTurnOnHazelcastsKubernetes() {
		Config config = kubernetes(new Kubernetes(null, "hub", "shop"));
		JoinConfig join = config.getAdvancedNetworkConfig().getJoin();
		join.getKubernetesConfig().setEnabled(true);
		assertThatException().isThrownBy(join::verify).withMessageContaining("Only one discovery method");
		KubernetesDiscovery.disableBuiltInDiscovery(config);
		join.verify();
	}

	@Test
	void kubernetesIsNotLeftToHazelcast() {
		Config config = kubernetes(new Kubernetes(null, "hub", "shop"));
		assertThat(OpenPortDiscovery.of(config)).hasSize(1);
		KubernetesConfig service = config.getAdvancedNetworkConfig().getJoin().getKubernetesConfig();
		assertThat(service.isEnabled()).isFalse();
		assertThat(service.getProperties()).containsEntry("service-name", "hub").containsEntry("namespace", "shop");
	}

	@Test
	void podListensAtItsAddressUnlessToldOtherwise() {
		Config config = kubernetes(new Kubernetes(null, null, null));
		assertThat(config.getProperty("hazelcast.socket.bind.any")).isEqualTo("false");
		assertThat(interfaces(config).getInterfaces()).doesNotContain("127.0.0.1");
		Config told = HazelcastClusterConfig.create(settings(5701, "10.3.*.*", List.of(), Discovery.KUBERNETES));
		assertThat(interfaces(told).getInterfaces()).containsExactly("10.3.*.*");
	}

	@ParameterizedTest
	@CsvSource({ "::1", "[::1]", "0:0:0:0:0:0:0:*" })
	void membersFindEachOtherOverIpv6(String networkInterface) throws SocketException {
		assumeThat(NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses))
			.anyMatch((address) -> address instanceof Inet6Address && address.isLoopbackAddress());
		int port = FreePorts.firstOf(2);
		List<String> members = List.of("[::1]:" + port, "[::1]:" + (port + 1));
		List<HazelcastInstance> instances = new ArrayList<>();
		try {
			for (int i = 0; i < 2; i++) {
				Config config = HazelcastClusterConfig
					.create(new ClusterSettings("test-" + port, port + i, false, 1, networkInterface, null, members,
							Discovery.TCP_IP, Detection.of(FailureDetection.FAST), null, List.of(), 1,
							new Threads(1, 1, 1, 2, 2), null, new ClusterSettings.Kubernetes(null, null, null)));
				HazelcastClusterConfig.check(config);
				instances.add(Hazelcast.newHazelcastInstance(config));
			}
			Awaitility.await()
				.atMost(Duration.ofSeconds(20))
				.untilAsserted(() -> assertThat(instances)
					.allSatisfy((instance) -> assertThat(instance.getCluster().getMembers()).hasSize(2)));
		}
		finally {
			instances.forEach((instance) -> instance.getLifecycleService().terminate());
		}
	}

	@Test
	void silenceShorterThanTheHeartbeatIsRefused() {
		Detection detection = Detection.of(FailureDetection.FAST, Duration.ofSeconds(10), Duration.ofSeconds(5), null,
				null, null, null);
		assertThatIllegalArgumentException().isThrownBy(() -> HazelcastClusterConfig
			.create(new ClusterSettings("name", 5701, true, 10, null, null, List.of(), Discovery.TCP_IP, detection,
					null, List.of(), 1, Threads.defaults(), null, new ClusterSettings.Kubernetes(null, null, null))))
			.withMessageContaining("PT5S");
	}

	@Test
	void portThatIsTakenIsNamed() throws Exception {
		try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			Config config = HazelcastClusterConfig.create(new ClusterSettings("taken", taken.getLocalPort(), false, 1,
					null, null, List.of(), Discovery.TCP_IP, Detection.of(FailureDetection.FAST), null, List.of(), 1,
					Threads.defaults(), null, new ClusterSettings.Kubernetes(null, null, null)));
			assertThatExceptionOfType(HazelcastException.class).isThrownBy(() -> Hazelcast.newHazelcastInstance(config))
				.withMessageContaining("Port [" + taken.getLocalPort() + "] is already in use")
				.withCauseInstanceOf(BindException.class);
		}
	}

	@Test
	void instancesThatStartTogetherFindEachOther() throws Exception {
		int port = FreePorts.firstOf(5);
		String name = "together-" + UUID.randomUUID();
		List<CompletableFuture<HazelcastInstance>> starts = new ArrayList<>();
		for (int i = 0; i < 5; i++) {
			starts.add(CompletableFuture.supplyAsync(
					() -> Hazelcast.newHazelcastInstance(HazelcastClusterConfig
						.create(new ClusterSettings(name, port, true, 20, null, null, List.of(), Discovery.TCP_IP,
								Detection.of(FailureDetection.FAST), null, List.of(), 1, new Threads(1, 1, 1, 2, 2),
								null, new ClusterSettings.Kubernetes(null, null, null)))),
					(task) -> new Thread(task).start()));
		}
		List<HazelcastInstance> instances = starts.stream().map(CompletableFuture::join).toList();
		try {
			Awaitility.await()
				.atMost(Duration.ofSeconds(30))
				.untilAsserted(() -> assertThat(instances)
					.allSatisfy((instance) -> assertThat(instance.getCluster().getMembers()).hasSize(5)));
		}
		finally {
			instances.forEach((instance) -> instance.getLifecycleService().terminate());
		}
	}

	private static Config kubernetes(Kubernetes kubernetes) {
		return HazelcastClusterConfig
			.create(new ClusterSettings("name", 5800, true, 10, null, null, List.of(), Discovery.KUBERNETES,
					Detection.of(FailureDetection.BALANCED), null, List.of(), 1, Threads.defaults(), null, kubernetes));
	}

	private static ClusterSettings settings(int port, @Nullable String networkInterface, List<String> members,
			Discovery discovery) {
		return new ClusterSettings("name", port, true, 10, networkInterface, null, members, discovery,
				Detection.of(FailureDetection.BALANCED), "green", List.of(), 2, new Threads(3, 5, null, null, null),
				null, new ClusterSettings.Kubernetes(null, null, null));
	}

	private static InterfacesConfig interfaces(Config config) {
		return config.getAdvancedNetworkConfig().getEndpointConfigs().get(EndpointQualifier.MEMBER).getInterfaces();
	}

}
