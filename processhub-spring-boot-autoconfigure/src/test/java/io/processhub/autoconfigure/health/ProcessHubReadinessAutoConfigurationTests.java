/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.health;

import java.util.Set;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.actuate.endpoint.web.AdditionalPathsMapper;
import org.springframework.boot.actuate.endpoint.web.WebServerNamespace;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroup;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.AvailabilityProbesAutoConfiguration;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointAutoConfiguration;
import org.springframework.boot.health.autoconfigure.contributor.HealthContributorAutoConfiguration;
import org.springframework.boot.health.autoconfigure.registry.HealthContributorRegistryAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;

import io.processhub.core.ProcessHubTemplate;
import io.processhub.core.ProcessHubs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ProcessHubReadinessAutoConfiguration}.
 */
class ProcessHubReadinessAutoConfigurationTests {

	private static final String HUB = "processHub/orders";

	private final WebApplicationContextRunner runner = new WebApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ApplicationAvailabilityAutoConfiguration.class,
				AvailabilityProbesAutoConfiguration.class, HealthContributorAutoConfiguration.class,
				HealthContributorRegistryAutoConfiguration.class, HealthEndpointAutoConfiguration.class,
				ProcessHubHealthContributorAutoConfiguration.class, ProcessHubReadinessAutoConfiguration.class))
		.withPropertyValues("management.endpoints.web.exposure.include=health")
		.withBean(ProcessHubs.class, ProcessHubReadinessAutoConfigurationTests::hubs);

	@Test
	void hubsAreInTheReadinessGroupOnly() {
		this.runner.run((context) -> {
			HealthEndpointGroups groups = context.getBean(HealthEndpointGroups.class);
			assertThat(groups.getNames()).containsExactlyInAnyOrder("liveness", "readiness");
			HealthEndpointGroup readiness = groups.get("readiness");
			assertThat(readiness.isMember(HUB)).isTrue();
			assertThat(readiness.isMember("readinessState")).isTrue();
			assertThat(readiness.isMember("db")).isFalse();
			assertThat(groups.get("liveness").isMember(HUB)).isFalse();
		});
	}

	@Test
	void additionalPathsOfTheProbesStay() {
		this.runner.withPropertyValues("management.endpoint.health.probes.add-additional-paths=true").run((context) -> {
			HealthEndpointGroups groups = context.getBean(HealthEndpointGroups.class);
			assertThat(
					((AdditionalPathsMapper) groups).getAdditionalPaths(HealthEndpoint.ID, WebServerNamespace.SERVER))
				.containsExactlyInAnyOrder("/livez", "/readyz");
			assertThat(groups.getAllWithAdditionalPath(WebServerNamespace.SERVER))
				.anyMatch((group) -> group.isMember(HUB));
		});
	}

	@Test
	void canBeSwitchedOff() {
		this.runner.withPropertyValues("processhub.readiness-follows-quorum=false")
			.run((context) -> assertThat(isReadinessMember(context.getBean(HealthEndpointGroups.class))).isFalse());
	}

	@Test
	void groupOfTheApplicationStaysAsItIs() {
		this.runner.withPropertyValues("management.endpoint.health.group.readiness.include=readinessState")
			.run((context) -> assertThat(isReadinessMember(context.getBean(HealthEndpointGroups.class))).isFalse());
		this.runner.withPropertyValues("management.endpoint.health.group.readiness.include=readinessState,processHub")
			.run((context) -> assertThat(isReadinessMember(context.getBean(HealthEndpointGroups.class))).isTrue());
	}

	@ParameterizedTest
	@ValueSource(strings = { "show-details=always", "additional-path=server:/ready" })
	void hubsAreInTheReadinessGroupIfTheApplicationDoesNotChooseItsMembers(String property) {
		this.runner.withPropertyValues("management.endpoint.health.group.readiness." + property)
			.run((context) -> assertThat(isReadinessMember(context.getBean(HealthEndpointGroups.class))).isTrue());
	}

	@Test
	void hubsAreNotInTheReadinessGroupIfTheApplicationExcludesThem() {
		this.runner.withPropertyValues("management.endpoint.health.group.readiness.exclude=processHub")
			.run((context) -> assertThat(isReadinessMember(context.getBean(HealthEndpointGroups.class))).isFalse());
	}

	@Test
	void thereIsNoGroupWithoutProbes() {
		this.runner.withPropertyValues("management.endpoint.health.probes.enabled=false")
			.run((context) -> assertThat(context.getBean(HealthEndpointGroups.class).get("readiness")).isNull());
	}

	@Test
	void backsOffWithoutHealthOfTheHubs() {
		this.runner.withPropertyValues("management.health.processhub.enabled=false")
			.run((context) -> assertThat(context).doesNotHaveBean(ProcessHubReadinessAutoConfiguration.class));
	}

	@Test
	void backsOffWithoutActuator() {
		new WebApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(ProcessHubHealthContributorAutoConfiguration.class,
					ProcessHubReadinessAutoConfiguration.class))
			.withBean(ProcessHubs.class, ProcessHubReadinessAutoConfigurationTests::hubs)
			.withClassLoader(new FilteredClassLoader("org.springframework.boot.actuate"))
			.run((context) -> assertThat(context).hasNotFailed()
				.hasBean("processHubHealthContributor")
				.doesNotHaveBean(ProcessHubReadinessAutoConfiguration.class));
	}

	private static boolean isReadinessMember(HealthEndpointGroups groups) {
		HealthEndpointGroup readiness = groups.get("readiness");
		return readiness != null && readiness.isMember(HUB);
	}

	private static ProcessHubs hubs() {
		ProcessHubs hubs = mock(ProcessHubs.class);
		given(hubs.ids()).willReturn(Set.of("orders"));
		given(hubs.get("orders")).willReturn(mock(ProcessHubTemplate.class));
		return hubs;
	}

}
