/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.dashboard;

import java.util.Collection;
import java.util.Set;

import jakarta.servlet.http.HttpServlet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.ApplicationContext;

import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.core.ProcessHubs;
import io.processhub.dashboard.DashboardFeed;
import io.processhub.dashboard.DashboardHandlerMapping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ProcessHubDashboardAutoConfiguration}.
 */
class ProcessHubDashboardAutoConfigurationTests {

	private static final String ENABLED = "processhub.dashboard.enabled=true";

	private final WebApplicationContextRunner runner = new WebApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ProcessHubDashboardAutoConfiguration.class))
		.withBean(ProcessHubs.class, () -> mock(ProcessHubs.class));

	@Test
	void thereIsNoPageByDefault() {
		this.runner.run((context) -> assertThat(context).hasNotFailed()
			.doesNotHaveBean(ServletRegistrationBean.class)
			.doesNotHaveBean(DashboardFeed.class));
	}

	@Test
	void thereIsAPageWhenSwitchedOn() {
		this.runner.withPropertyValues(ENABLED).run((context) -> {
			assertThat(mappings(context)).isEqualTo(Set.of("/processhub/*"));
			assertThat(context.getBean(DashboardFeed.class).isRunning()).isTrue();
		});
	}

	@Test
	void pathCanBeChosen() {
		this.runner.withPropertyValues(ENABLED, "processhub.dashboard.path=/admin/hubs")
			.run((context) -> assertThat(mappings(context)).isEqualTo(Set.of("/admin/hubs/*")));
	}

	@Test
	void pathOfTheEndpointIsShared() {
		this.runner.withPropertyValues(ENABLED, "processhub.dashboard.path=/admin/hubs",
				"management.endpoints.web.base-path=/admin", "management.endpoints.web.path-mapping.processhub=hubs")
			.run((context) -> assertThat(mappings(context)).contains("/admin/hubs", "/admin/hubs/events"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "/", "hubs", "/hubs/", "/hubs/*", "/a b", "/\"" })
	void pathThatCannotBeIsRefused(String path) {
		this.runner.withPropertyValues(ENABLED, "processhub.dashboard.path=" + path)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOfSatisfying(InvalidHubPropertyException.class,
						(ex) -> assertThat(ex.getProperty()).isEqualTo("processhub.dashboard.path")));
	}

	@Test
	void backsOffWithoutHubs() {
		new WebApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(ProcessHubDashboardAutoConfiguration.class))
			.withPropertyValues(ENABLED)
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(DashboardFeed.class));
	}

	@Test
	void backsOffWithoutServlets() {
		this.runner.withPropertyValues(ENABLED)
			.withClassLoader(new FilteredClassLoader(HttpServlet.class))
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(ServletRegistrationBean.class));
	}

	@Test
	void reactiveApplicationNeedsNoServlets() {
		new ReactiveWebApplicationContextRunner().withClassLoader(new FilteredClassLoader("jakarta.servlet"))
			.withConfiguration(AutoConfigurations.of(ProcessHubDashboardAutoConfiguration.class))
			.withPropertyValues(ENABLED)
			.withBean(ProcessHubs.class, () -> mock(ProcessHubs.class))
			.run((context) -> assertThat(context).hasNotFailed().hasSingleBean(DashboardHandlerMapping.class));
	}

	@Test
	void backsOffWithoutWeb() {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(ProcessHubDashboardAutoConfiguration.class))
			.withPropertyValues(ENABLED)
			.withBean(ProcessHubs.class, () -> mock(ProcessHubs.class))
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(DashboardFeed.class));
	}

	@Test
	void nativeImagesHaveThePage() {
		RuntimeHints hints = new RuntimeHints();
		new ProcessHubDashboardAutoConfiguration.PageHints().registerHints(hints, getClass().getClassLoader());
		assertThat(RuntimeHintsPredicates.resource().forResource("io/processhub/dashboard/page/index.html"))
			.accepts(hints);
	}

	@SuppressWarnings("unchecked")
	private static Collection<String> mappings(ApplicationContext context) {
		return context.getBean("processHubDashboard", ServletRegistrationBean.class).getUrlMappings();
	}

}
