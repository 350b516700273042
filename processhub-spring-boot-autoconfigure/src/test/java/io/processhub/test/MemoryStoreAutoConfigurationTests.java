/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;

import javax.sql.DataSource;

import com.hazelcast.core.HazelcastInstance;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.Mockito;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.ProcessHubOperations;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.cluster.ClusterName;
import io.processhub.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.BDDMockito.given;

/**
 * Tests for {@code processhub.store.type=memory}, and for the errors that recommend it.
 */
@Tag("integration")
@ExtendWith(OutputCaptureExtension.class)
class MemoryStoreAutoConfigurationTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withUserConfiguration(SharedDatabaseTests.Tally.class)
		.withPropertyValues("processhub.store.type=memory", "processhub.cluster.port=" + FreePorts.firstOf(2),
				"processhub.cluster.port-count=2", "spring.main.cloud-platform=none")
		.withConfiguration(AutoConfigurations.of(MemoryStoreAutoConfiguration.class,
				ProcessStoreAutoConfiguration.class, ProcessHubAutoConfiguration.class));

	@Test
	void nodesOnOneMachineDoNotJoin(CapturedOutput output) {
		this.runner.run((first) -> this.runner.run((second) -> {
			assertThat(first.getBean(ProcessHubOperations.class).<Long>call("tally-1", 2L).join()).isEqualTo(2);
			assertThat(second.getBean(ProcessHubOperations.class).<Long>call("tally-1", 3L).join()).isEqualTo(3);
		}));
		assertThat(output).contains("joins no cluster");
	}

	@Test
	void discoveryOfProductionIsIgnoredInATest() {
		this.runner.withPropertyValues("processhub.cluster.discovery=jdbc", ClusterName.GENERATED_PROPERTY + "=test")
			.run((context) -> assertThat(context.getBean(ProcessHubOperations.class).<Long>call("tally-1", 2L).join())
				.isEqualTo(2));
	}

	@ParameterizedTest
	@ValueSource(strings = { "processhub.cluster.discovery=jdbc", "processhub.cluster.members=127.0.0.1",
			"spring.main.cloud-platform=heroku" })
	void clusterIsRefused(String property) {
		assertFails(this.runner.withPropertyValues(property), "'processhub.cluster.discovery' to 'none'");
	}

	@Test
	void hazelcastOfTheApplicationIsRefused() {
		assertFails(this.runner.withBean(HazelcastInstance.class, () -> Mockito.mock(HazelcastInstance.class)),
				"'processhub.cluster.own-instance' to true");
	}

	@Test
	void missingStoreRecommendsMemory() {
		assertFails(this.runner.withPropertyValues("processhub.store.type=none"), "to 'memory'");
	}

	@ParameterizedTest
	@ValueSource(strings = { "HSQL Database Engine", "Unknown to Spring Boot" })
	void unsupportedDatabaseRecommendsMemory(String product) throws SQLException {
		DataSource dataSource = Mockito.mock(DataSource.class, Mockito.RETURNS_DEEP_STUBS);
		given(dataSource.getConnection().getMetaData().getDatabaseProductName()).willReturn(product);
		given(dataSource.getConnection().createStatement().executeQuery(anyString()))
			.willThrow(new SQLSyntaxErrorException("No such table", "42501"));
		assertFails(this.runner.withBean(DataSource.class, () -> dataSource)
			.withPropertyValues("processhub.store.type=jdbc"), "or to 'memory' for tests");
	}

	private static void assertFails(ApplicationContextRunner runner, String remedy) {
		runner.run((context) -> assertThat(context).getFailure().hasStackTraceContaining(remedy));
	}

}
