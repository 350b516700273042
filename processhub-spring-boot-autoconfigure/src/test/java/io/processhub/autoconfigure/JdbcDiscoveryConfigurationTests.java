/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.stream.Stream;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mockito.Mockito;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import io.processhub.cluster.InMemoryNodeTable;
import io.processhub.cluster.NodeTable;
import io.processhub.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link JdbcDiscoveryConfiguration}.
 */
@Tag("integration")
class JdbcDiscoveryConfigurationTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ProcessHubAutoConfiguration.class))
		.withPropertyValues("processhub.cluster.discovery=jdbc", "processhub.cluster.port=" + FreePorts.next());

	@Test
	void withoutJdbcStoreStartFailsWithRemedy() {
		this.runner.run((context) -> assertThat(context).getFailure()
			.rootCause()
			.hasMessageContaining("Give the application a DataSource"));
	}

	@Test
	void withHazelcastOfApplicationStartFailsWithRemedy() {
		Stream
			.of(this.runner.withBean(Config.class, JdbcDiscoveryConfigurationTests::standalone),
					this.runner.withBean(HazelcastInstance.class, () -> Mockito.mock(HazelcastInstance.class)))
			.forEach((application) -> application.withBean(NodeTable.class, InMemoryNodeTable::new)
				.run((context) -> assertThat(context).getFailure()
					.rootCause()
					.hasMessageContainingAll("has its own discovery", "'processhub.cluster.own-instance'")));
	}

	@Test
	void withOwnInstanceNodeHasRowWhileItRuns() {
		NodeTable table = new InMemoryNodeTable();
		this.runner.withBean(Config.class, JdbcDiscoveryConfigurationTests::standalone)
			.withBean(NodeTable.class, () -> table)
			.withPropertyValues("processhub.cluster.own-instance=true", "processhub.node-name=one",
					"processhub.hubs.default.partition-tolerance.strategy=divergence")
			.run((context) -> {
				assertThat(context).hasNotFailed();
				assertThat(table.list()).extracting((row) -> row.node().name()).containsExactly("one");
			});
		assertThat(table.list()).isEmpty();
	}

	private static Config standalone() {
		Config config = new Config().setProperty("hazelcast.phone.home.enabled", "false");
		config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
		return config;
	}

}
