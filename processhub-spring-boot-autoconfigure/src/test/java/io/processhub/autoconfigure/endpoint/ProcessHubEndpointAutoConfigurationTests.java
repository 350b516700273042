/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.endpoint;

import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.jmx.JmxEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointAutoConfiguration;
import org.springframework.boot.actuate.endpoint.Operation;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.jmx.JmxEndpointsSupplier;
import org.springframework.boot.actuate.endpoint.jmx.JmxOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.jmx.JmxAutoConfiguration;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.ApplicationContext;

import io.processhub.actuate.endpoint.HubCatalog;
import io.processhub.actuate.endpoint.ProcessHubEndpoint;
import io.processhub.actuate.endpoint.ProcessHubEndpointWebExtension;
import io.processhub.core.ProcessHubs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ProcessHubEndpointAutoConfiguration}.
 */
class ProcessHubEndpointAutoConfigurationTests {

	private static final String EXPOSED = "management.endpoints.web.exposure.include=processhub";

	private final WebApplicationContextRunner withoutHubs = new WebApplicationContextRunner()
		// As an application has it
		.withInitializer((context) -> context.getEnvironment().setConversionService(new ApplicationConversionService()))
		.withConfiguration(AutoConfigurations.of(EndpointAutoConfiguration.class, JmxAutoConfiguration.class,
				JmxEndpointAutoConfiguration.class, WebEndpointAutoConfiguration.class,
				ProcessHubEndpointAutoConfiguration.class));

	private final WebApplicationContextRunner runner = this.withoutHubs.withBean(ProcessHubs.class,
			() -> mock(ProcessHubs.class));

	@Test
	void notThereUnlessExposed() {
		this.runner.run((context) -> assertThat(context).doesNotHaveBean(ProcessHubEndpoint.class)
			.doesNotHaveBean(HubCatalog.class));
	}

	@ParameterizedTest
	@ValueSource(strings = { "management.endpoint.processhub.access=unrestricted",
			"management.endpoints.access.default=unrestricted" })
	void readsAndWritesIfAccessIsUnrestricted(String access) {
		this.runner.withPropertyValues(EXPOSED, access).run((context) -> {
			assertThat(context).hasSingleBean(ProcessHubEndpoint.class)
				.hasSingleBean(ProcessHubEndpointWebExtension.class);
			assertThat(webOperations(context)).extracting(Operation::getType)
				.contains(OperationType.READ, OperationType.WRITE, OperationType.DELETE);
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { EXPOSED, "management.endpoints.web.exposure.include=*" })
	void onlyReadsByDefault(String exposure) {
		this.runner.withPropertyValues(exposure)
			.run((context) -> assertThat(webOperations(context)).extracting(Operation::getType)
				.isNotEmpty()
				.containsOnly(OperationType.READ));
	}

	@Test
	void onlyReadsIfItsOwnAccessIsReadOnlyAndThatOfAllEndpointsIsNot() {
		this.runner
			.withPropertyValues(EXPOSED, "management.endpoint.processhub.access=read-only",
					"management.endpoints.access.default=unrestricted")
			.run((context) -> assertThat(webOperations(context)).extracting(Operation::getType)
				.isNotEmpty()
				.containsOnly(OperationType.READ));
	}

	@Test
	void statesAreHiddenByDefault() {
		this.runner.withPropertyValues(EXPOSED).run((context) -> {
			given(context.getBean(ProcessHubs.class).ids()).willReturn(Set.of("orders"));
			String[] path = { "orders", "stored", "a" };
			assertThat(context.getBean(ProcessHubEndpointWebExtension.class).process(path, null).getStatus())
				.isEqualTo(403);
		});
	}

	@Test
	void notThereWithoutAccess() {
		this.runner.withPropertyValues(EXPOSED, "management.endpoint.processhub.access=none")
			.run((context) -> assertThat(context).doesNotHaveBean(ProcessHubEndpoint.class));
	}

	@Test
	void hubsCanBeReadThroughJmx() {
		this.runner
			.withPropertyValues("spring.jmx.enabled=true", "management.endpoints.jmx.exposure.include=processhub")
			.run((context) -> {
				assertThat(context).hasSingleBean(ProcessHubEndpoint.class)
					.doesNotHaveBean(ProcessHubEndpointWebExtension.class);
				assertThat(context.getBean(JmxEndpointsSupplier.class).getEndpoints()).singleElement()
					.satisfies((endpoint) -> assertThat(endpoint.getOperations()).extracting(JmxOperation::getName)
						.containsExactlyInAnyOrder("hubs", "hub"));
			});
	}

	@Test
	void backsOffForAnEndpointOfTheUser() {
		ProcessHubEndpoint own = new ProcessHubEndpoint(mock(ProcessHubs.class), mock(HubCatalog.class));
		this.runner.withPropertyValues(EXPOSED)
			.withBean("own", ProcessHubEndpoint.class, () -> own)
			.run((context) -> assertThat(context).getBean(ProcessHubEndpoint.class).isSameAs(own));
	}

	@Test
	void backsOffWithoutHubs() {
		this.withoutHubs.withPropertyValues(EXPOSED)
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(ProcessHubEndpoint.class));
	}

	@Test
	void backsOffWithoutActuator() {
		this.runner.withPropertyValues(EXPOSED)
			.withClassLoader(new FilteredClassLoader(ConditionalOnAvailableEndpoint.class))
			.run((context) -> assertThat(context).hasNotFailed()
				.doesNotHaveBean(ProcessHubEndpointAutoConfiguration.class));
	}

	@Test
	void catalogKnowsWhatIsConfigured() {
		this.runner.withPropertyValues(EXPOSED, "processhub.hubs.orders.distribution.strategy=sticky")
			.run((context) -> {
				HubCatalog catalog = context.getBean(HubCatalog.class);
				assertThat(catalog.strategies("orders")).containsEntry("distribution", "sticky")
					.containsEntry("migration", "cold-swap")
					.hasSize(5);
				assertThat(catalog.strategies("other")).isEmpty();
			});
	}

	private static List<? extends Operation> webOperations(ApplicationContext context) {
		return context.getBean(WebEndpointsSupplier.class)
			.getEndpoints()
			.stream()
			.filter((endpoint) -> endpoint.getEndpointId().toString().equals("processhub"))
			.flatMap((endpoint) -> endpoint.getOperations().stream())
			.toList();
	}

}
