/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.endpoint;

import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.AbstractApplicationContextRunner;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.config.annotation.web.reactive.EnableWebFluxSecurity;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.web.server.SecurityWebFilterChain;

import io.processhub.core.ProcessHubs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link UnsecuredEndpointWarning}.
 */
@Tag("integration")
@ExtendWith(OutputCaptureExtension.class)
class UnsecuredEndpointWarningTests {

	private static final String WARNING = "Set 'management.endpoint.processhub.access: read-only'";

	static Stream<AbstractApplicationContextRunner<?, ?, ?>> webApplications() {
		return Stream.of(new WebApplicationContextRunner(), new ReactiveWebApplicationContextRunner(),
				new ReactiveWebApplicationContextRunner()
					.withClassLoader(new FilteredClassLoader("org.springframework.security")));
	}

	@ParameterizedTest
	@MethodSource("webApplications")
	void warnsIfSpringSecurityIsNotActive(AbstractApplicationContextRunner<?, ?, ?> runner, CapturedOutput output) {
		run(runner);
		assertThat(output).containsOnlyOnce(WARNING);
	}

	@ParameterizedTest
	@ValueSource(strings = { "server.address=127.0.0.1", "management.server.port=9090" })
	void warnsDespiteSettingsThatDoNotProtectTheEndpoint(String property, CapturedOutput output) {
		run(new WebApplicationContextRunner(), property);
		assertThat(output).contains(WARNING);
	}

	@ParameterizedTest
	@ValueSource(strings = { "management.endpoint.processhub.access=read-only",
			"management.endpoint.processhub.access=unrestricted", "management.endpoints.access.default=read-only",
			"management.endpoints.access.max-permitted=read-only", "management.server.port=-1",
			"management.server.port=9090 management.server.address=127.0.0.1",
			"management.endpoints.web.exposure.exclude=processhub spring.jmx.enabled=true "
					+ "management.endpoints.jmx.exposure.include=*" })
	void doesNotWarnIfAccessIsRestrictedOrDeliberate(String properties, CapturedOutput output) {
		run(new WebApplicationContextRunner(), properties.split(" "));
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void doesNotWarnWithTheDefaultAccess(CapturedOutput output) {
		run(new WebApplicationContextRunner(), "management.endpoints.access.default=");
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void doesNotWarnWithSpringSecurity(CapturedOutput output) {
		run(new WebApplicationContextRunner().withUserConfiguration(ServletSecurity.class));
		run(new ReactiveWebApplicationContextRunner().withUserConfiguration(ReactiveSecurity.class));
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void doesNotWarnWithoutAWebServer(CapturedOutput output) {
		run(new ApplicationContextRunner());
		assertThat(output).doesNotContain(WARNING);
	}

	private static void run(AbstractApplicationContextRunner<?, ?, ?> runner, String... properties) {
		runner
			.withInitializer(
					(context) -> context.getEnvironment().setConversionService(new ApplicationConversionService()))
			.withConfiguration(AutoConfigurations.of(ProcessHubEndpointAutoConfiguration.class))
			.withBean(ProcessHubs.class, () -> mock(ProcessHubs.class))
			.withPropertyValues("management.endpoints.web.exposure.include=*",
					"management.endpoints.access.default=unrestricted")
			.withPropertyValues(properties)
			.run((context) -> assertThat(context.getStartupFailure()).isNull());
	}

	@EnableWebSecurity
	static class ServletSecurity {

	}

	@EnableWebFluxSecurity
	static class ReactiveSecurity {

		@Bean
		SecurityWebFilterChain security(ServerHttpSecurity http) {
			return http.authorizeExchange((exchanges) -> exchanges.anyExchange().denyAll()).build();
		}

	}

}
