/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.UUID;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.contributor.CompositeHealthContributor;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.mock.env.MockEnvironment;

import io.processhub.autoconfigure.health.ProcessHubHealthContributorAutoConfiguration;
import io.processhub.cluster.ClusterName;
import io.processhub.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LoopbackWarning}.
 */
@Tag("integration")
@ExtendWith(OutputCaptureExtension.class)
class LoopbackWarningTests {

	private static final String PLATFORM = "spring.main.cloud-platform";

	private final MockEnvironment environment = new MockEnvironment().withProperty(PLATFORM, "kubernetes");

	@Test
	void nodeThatSearchesItsOwnMachineOnKubernetesWarnsAndStaysUp(CapturedOutput output) {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(ProcessHubAutoConfiguration.class,
					ProcessHubHealthContributorAutoConfiguration.class))
			.withPropertyValues(PLATFORM + "=kubernetes", "processhub.cluster.discovery=tcp-ip",
					"processhub.cluster.name=test-" + UUID.randomUUID(),
					"processhub.cluster.port=" + FreePorts.firstOf(1), "processhub.cluster.port-count=1")
			.run((context) -> {
				Health health = ((HealthIndicator) context.getBean(CompositeHealthContributor.class)
					.getContributor("default")).health();
				assertThat(health.getStatus()).isEqualTo(Status.UP);
				assertThat(health.getDetails().get("warnings")).asString()
					.contains("KUBERNETES", "'processhub.cluster.discovery' to 'jdbc'");
				assertThat(output).containsOnlyOnce("but listens on the loopback address");
			});
	}

	@ParameterizedTest
	@CsvSource({ PLATFORM + ", none", "processhub.cluster.discovery, none",
			ClusterName.GENERATED_PROPERTY + ", test-1" })
	void nodeThatIsMeantToBeLocalDoesNotWarn(String property, String value) {
		this.environment.setProperty(property, value);
		assertThat(check("127.0.0.1")).isEmpty();
	}

	@Test
	void nodeWithAReachableAddressDoesNotWarn() {
		assertThat(check("192.0.2.1")).isEmpty();
	}

	@Test
	void configuredInterfaceIsNamed() {
		this.environment.setProperty("processhub.cluster.interface", "::1");
		assertThat(check("::1")).singleElement().asString().contains("Set 'processhub.cluster.interface'");
	}

	@Test
	void hazelcastConfigurationOfTheApplicationIsNamed() {
		assertThat(LoopbackWarning.check(new InetSocketAddress("127.0.0.1", 5701), null, this.environment).warnings())
			.singleElement()
			.asString()
			.contains("Hazelcast configuration")
			.doesNotContain("processhub.cluster");
	}

	private List<String> check(String host) {
		ClusterProperties properties = Binder.get(this.environment)
			.bindOrCreate("processhub.cluster", ClusterProperties.class);
		return LoopbackWarning.check(new InetSocketAddress(host, 5701), properties, this.environment).warnings();
	}

}
