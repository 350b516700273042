/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntFunction;

import javax.sql.DataSource;

import com.hazelcast.config.Config;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.ProcessHubOperations;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.cluster.ClusterName;
import io.processhub.cluster.NodeTable;
import io.processhub.cluster.tls.NodeTls;
import io.processhub.testing.FreePorts;
import io.processhub.testing.TcpProxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for the store and the cluster of an application that has a {@link DataSource}.
 */
@Tag("integration")
@ExtendWith(OutputCaptureExtension.class)
class DefaultDeploymentTests {

	private final String url = database();

	private final int port = FreePorts.firstOf(4);

	private final LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());

	@BeforeEach
	void logTheSummary() {
		this.logging.setLogLevel("io.processhub.autoconfigure", LogLevel.INFO);
	}

	@AfterEach
	void resetLogLevel() {
		this.logging.setLogLevel("io.processhub.autoconfigure", null);
	}

	@Test
	void nodesThatShareOnlyADatabaseFormOneClusterWithTlsAndAQuorum(CapturedOutput output) {
		node(0).run((first) -> node(2).run((second) -> {
			assertThat(List.of(add(first), add(second), add(first), add(second))).containsExactly(1L, 2L, 3L, 4L);
			assertThat(second).hasSingleBean(NodeTls.class);
			assertThat(new JdbcTemplate(second.getBean(DataSource.class))
				.queryForList("SELECT HUB_ID FROM PROCESSHUB_MEMBER_LIST", String.class)).containsExactly("default");
		}));
		assertThat(output).contains("By default, state is kept in the embedded H2 database, which ends with this JVM",
				"Nodes find each other through that database");
	}

	@Test
	void nodesWithSeparateDatabasesOnOneMachineStayApart() {
		node(0).run((production) -> node(0).withPropertyValues("spring.datasource.url=" + database())
			.run((staging) -> assertThat(List.of(add(production), add(staging))).containsExactly(1L, 1L)));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void nodesBehindOtherPublishedPortsFormOneClusterWithDirectConnections(boolean listed) throws IOException {
		int local = FreePorts.firstOf(104);
		int published = local + 2;
		ByteArrayOutputStream direct = new ByteArrayOutputStream();
		IntFunction<ApplicationContextRunner> node = (
				index) -> node(0)
					.withPropertyValues("processhub.cluster.port=" + (local + index),
							"processhub.cluster.interface=127.0.0.1",
							"processhub.cluster.public-address=localhost:" + (published + index))
					.withPropertyValues(listed
							? new String[] { "processhub.cluster.members=localhost:" + published,
									"processhub.cluster.ssl.mode=off",
									"processhub.hubs.default.partition-tolerance.strategy=store-quorum" }
							: new String[0]);
		try (var _ = new TcpProxy(published, local);
				var _ = new TcpProxy(published + 1, local + 1);
				var _ = new TcpProxy(published + 100, local + 100).recordingTo(direct);
				var _ = new TcpProxy(published + 101, local + 101).recordingTo(direct)) {
			node.apply(0).run((first) -> node.apply(1).run((second) -> {
				assertThat(second.getBean(NodeTable.class).list()).flatMap((row) -> row.node().addresses())
					.containsExactly("127.0.0.1:" + published, "127.0.0.1:" + (published + 1));
				assertThat(List.of(add(first), add(second))).containsExactly(1L, 2L);
				String large = "x".repeat(100_000);
				await().until(() -> {
					direct.reset();
					add(first, large);
					add(second, large);
					return direct.size() > large.length();
				});
			}));
		}
	}

	@Test
	void nodesWithListedMembersKeepPlainTextAndRegister(CapturedOutput output) {
		String members = "processhub.cluster.members=127.0.0.1";
		node(0).withPropertyValues(members).run((first) -> node(0).withPropertyValues(members).run((second) -> {
			assertThat(List.of(add(first), add(second))).containsExactly(1L, 2L);
			assertThat(second.getBeanProvider(NodeTls.class).getIfAvailable()).isNull();
			assertThat(second.getBean(NodeTable.class).list()).hasSize(2).allMatch((row) -> row.node().joined());
		}));
		assertThat(output).contains("Nodes find each other at 127.0.0.1");
	}

	@Test
	void hazelcastConfigurationOfTheApplicationKeepsItsDiscovery(CapturedOutput output) {
		Config config = new Config().setProperty("hazelcast.phone.home.enabled", "false");
		config.getNetworkConfig().setPort(this.port).getInterfaces().setEnabled(true).addInterface("127.0.0.1");
		config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
		node(0).withBean(Config.class, () -> config).run((context) -> {
			assertThat(add(context)).isEqualTo(1);
			assertThat(context.getBean(NodeTable.class).list()).hasSize(1);
		});
		assertThat(output).contains("Nodes find each other through the application's Hazelcast configuration");
	}

	@Test
	void blankAroundTheStoreTypeAndEmptyDiscoveryAreIgnored(CapturedOutput output) {
		node(0)
			.withInitializer((context) -> context.getEnvironment()
				.getPropertySources()
				.addFirst(new MapPropertySource("blanks",
						Map.of("processhub.store.type", "jdbc ", "processhub.cluster.discovery", ""))))
			.run((context) -> assertThat(add(context)).isEqualTo(1));
		assertThat(output).contains("Nodes find each other through that database");
	}

	@Test
	void testContextsOnOneDatabaseDoNotRefuseEachOther() {
		testContext().run((first) -> testContext().run((second) -> {
			assertThat(second.getBean(ProcessHubOperations.class).nodes()).hasSize(1);
			assertThat(second.getBeanProvider(NodeTable.class).getIfAvailable()).isNull();
		}));
	}

	@Test
	@Tag("slow")
	void nodeWithItsOwnDiscoveryIsRefusedBesideARunningCluster() {
		node(0).withPropertyValues("processhub.node-name=server")
			.run((server) -> node(2).withPropertyValues("processhub.cluster.discovery=none")
				.run((laptop) -> assertThat(laptop).getFailure()
					.hasMessageContainingAll("would form a second cluster", "node 'server'", "table-prefix")));
	}

	@Test
	@Tag("slow")
	void nodeThatRequiresTlsIsRefusedBesideARunningClusterWithout() {
		node(0).withPropertyValues("processhub.node-name=server", "processhub.cluster.discovery=tcp-ip")
			.run((server) -> node(2).run((laptop) -> assertThat(laptop).getFailure()
				.hasMessageContainingAll("would form a second cluster", "node 'server'", "processhub.cluster.ssl")));
	}

	private ApplicationContextRunner testContext() {
		String name = "test-" + UUID.randomUUID();
		return node(0).withPropertyValues("processhub.cluster.name=" + name,
				ClusterName.GENERATED_PROPERTY + "=" + name, "spring.main.cloud-platform=kubernetes");
	}

	/**
	 * Return a node that searches two ports.
	 */
	private ApplicationContextRunner node(int firstPort) {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class,
					ProcessStoreAutoConfiguration.class, ProcessHubAutoConfiguration.class))
			.withUserConfiguration(Counter.class)
			.withPropertyValues("spring.application.name=shop", "spring.datasource.url=" + this.url,
					"processhub.cluster.port=" + (this.port + firstPort), "processhub.cluster.port-count=2");
	}

	private static String database() {
		return "jdbc:h2:mem:" + UUID.randomUUID();
	}

	private static long add(ApplicationContext node) {
		return add(node, "add");
	}

	private static long add(ApplicationContext node, String message) {
		return node.getBean(ProcessHubOperations.class)
			.call("counter-1", message, Long.class, Duration.ofSeconds(30))
			.join();
	}

	@HubProcess(value = "counter", onDemand = "counter-*")
	static class Counter {

		@ProcessState
		private long value;

		@OnMessage
		long add(String message) {
			return ++this.value;
		}

	}

}
