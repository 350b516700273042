/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.logging.Level;
import java.util.regex.Pattern;

import com.hazelcast.config.Config;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleListener;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.util.ReflectionTestUtils;

import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterConfig;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterMember;
import io.processhub.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * What a node does whose cluster has another version of Hazelcast, which runs in a JVM of
 * its own.
 */
@Tag("integration")
@Timeout(240)
@ExtendWith(OutputCaptureExtension.class)
class ClusterVersionTests {

	private static final Duration PATIENCE = Duration.ofMinutes(2);

	private static final Pattern STACK_TRACE = Pattern.compile("(?m)^\\s+at \\S+\\(|^Caused by:");

	private static final String CLUSTER_NAME = "test-" + UUID.randomUUID();

	private static final int PORT = FreePorts.firstOf(2);

	private static OtherHazelcast cluster;

	@BeforeAll
	static void startCluster(@TempDir Path directory) throws IOException {
		cluster = new OtherHazelcast(directory.resolve("cluster"), CLUSTER_NAME, PORT);
		Awaitility.await().atMost(PATIENCE).until(() -> cluster.output().contains(OtherHazelcast.STARTED));
	}

	@AfterAll
	static void stopCluster() {
		cluster.close();
	}

	@Test
	void nodeSaysWhichVersionTheClusterHas(CapturedOutput output) {
		assertThatThrownBy(() -> OtherHazelcast.run(CLUSTER_NAME, PORT))
			.hasRootCauseInstanceOf(IllegalStateException.class);
		assertThat(output).contains("APPLICATION FAILED TO START")
			.contains("This node has Hazelcast %s, but the cluster '%s' at 127.0.0.1:%d has Hazelcast %s, "
				.formatted(OtherHazelcast.PRESENT, CLUSTER_NAME, PORT, minor(OtherHazelcast.VERSION)))
			.contains("Keep this node at Hazelcast %s ('hazelcast.version'".formatted(minor(OtherHazelcast.VERSION)))
			.doesNotContainPattern(STACK_TRACE);
		assertThat(Hazelcast.getAllHazelcastInstances())
			.noneMatch((instance) -> instance.getConfig().getClusterName().equals(CLUSTER_NAME));
	}

	@Test
	void rejectionBetweenTwoRoundsOfTheJoinNamesTheAddressOfTheCluster(CapturedOutput output) {
		assertThatThrownBy(() -> OtherHazelcast.run(CLUSTER_NAME, PORT, LateRejection.class))
			.hasRootCauseInstanceOf(IllegalStateException.class);
		assertThat(output).contains("the cluster '%s' at 127.0.0.1:%d has Hazelcast".formatted(CLUSTER_NAME, PORT));
	}

	@Test
	void instanceOfTheApplicationSaysWhereToLook(CapturedOutput output) {
		assertThatThrownBy(() -> OtherHazelcast.run(CLUSTER_NAME, PORT, OwnInstance.class))
			.hasRootCauseInstanceOf(IllegalStateException.class);
		assertThat(output).contains("APPLICATION FAILED TO START")
			.contains("Reason of failure for node join: Joining node's version " + OtherHazelcast.PRESENT)
			.contains("in the lines with 'Node could not join cluster' and 'Reason of failure'")
			.contains("Keep this node at the version of the cluster");
	}

	@Test
	@Tag("slow")
	void nodeOfTheOtherVersionEndsAsWellAndTheClusterGoesOn(@TempDir Path directory) throws Exception {
		String clusterName = "test-" + UUID.randomUUID();
		int port = FreePorts.firstOf(2);
		try (ConfigurableApplicationContext context = OtherHazelcast.run(clusterName, port);
				OtherHazelcast other = new OtherHazelcast(directory.resolve("other"), clusterName, port)) {
			Awaitility.await().atMost(PATIENCE).until(() -> !other.isAlive());
			assertThat(other.exitValue()).isEqualTo(1);
			assertThat(other.output()).doesNotContain(OtherHazelcast.STARTED)
				.contains("This node has Hazelcast %s, but the cluster '%s' at 127.0.0.1:%d has Hazelcast %s, "
					.formatted(OtherHazelcast.VERSION, clusterName, port, minor(OtherHazelcast.PRESENT)))
				.doesNotContainPattern(STACK_TRACE);
			assertThat(context.getBean(HazelcastInstance.class).getCluster().getMembers()).hasSize(1);
		}
	}

	/**
	 * As after a network that was cut while this node started.
	 */
	@Test
	void clusterThatCannotMergeIsWarnedOf(CapturedOutput output) {
		String warning = "There are two clusters '%s': the one at [127.0.0.1]:%d has Hazelcast %s and this one %s, "
			.formatted(CLUSTER_NAME, PORT, minor(OtherHazelcast.VERSION), minor(OtherHazelcast.PRESENT));
		try (ConfigurableApplicationContext context = OtherHazelcast
			.run(List.of("--processhub.cluster.name=" + CLUSTER_NAME, "--processhub.cluster.port=" + (PORT + 1),
					"--processhub.cluster.members=127.0.0.1:" + (PORT + 1)))) {
			Awaitility.await().atMost(PATIENCE).until(() -> output.getAll().contains(warning));
			assertThat(context.getBean(HazelcastInstance.class).getCluster().getMembers()).hasSize(1);
		}
	}

	private static Config config(ProcessHubProperties properties) {
		return HazelcastClusterConfig.create(ClusterSettingsMapper.map(properties.cluster(), null, List.of(), null));
	}

	private static String minor(String version) {
		return version.substring(0, version.lastIndexOf('.'));
	}

	@Configuration(proxyBeanMethods = false)
	static class OwnInstance {

		@Bean(destroyMethod = "shutdown")
		HazelcastInstance own(ProcessHubProperties properties) {
			return Hazelcast.newHazelcastInstance(config(properties));
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class LateRejection {

		@Bean(destroyMethod = "shutdown")
		HazelcastInstance member(ProcessHubProperties properties) {
			return HazelcastClusterMember
				.start(config(properties).addListenerConfig(new ListenerConfig(new MasterAddressReset())), null, () -> {
				});
		}

	}

	/**
	 * Clears the address of the master just before Hazelcast logs the reason for a
	 * rejection. Hazelcast's joiner does the same after each round of five seconds.
	 */
	private static final class MasterAddressReset implements HazelcastInstanceAware, LifecycleListener {

		@Override
		public void setHazelcastInstance(HazelcastInstance instance) {
			instance.getLoggingService().addLogListener(Level.SEVERE, (event) -> {
				if (event.getLogRecord().getMessage().contains("Before join check failed")) {
					// The return type differs between the supported versions of Hazelcast
					ReflectionTestUtils.invokeMethod(instance.getCluster(), "setMasterAddressToJoin", (Object) null);
				}
			});
		}

		@Override
		public void stateChanged(LifecycleEvent event) {
		}

	}

}
