/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.dashboard;

import java.util.regex.Pattern;

import jakarta.servlet.http.HttpServlet;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.Environment;
import org.springframework.web.reactive.HandlerMapping;

import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.ProcessHubProperties;
import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.core.ProcessHubs;
import io.processhub.dashboard.DashboardFeed;
import io.processhub.dashboard.DashboardHandlerMapping;
import io.processhub.dashboard.DashboardPath;
import io.processhub.dashboard.DashboardServlet;

/**
 * Auto-configuration for the dashboard, in servlet and WebFlux applications.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = ProcessHubAutoConfiguration.class)
@ConditionalOnWebApplication
@ConditionalOnBooleanProperty("processhub.dashboard.enabled")
@ConditionalOnBean(ProcessHubs.class)
@EnableConfigurationProperties(ProcessHubProperties.class)
@ImportRuntimeHints(ProcessHubDashboardAutoConfiguration.PageHints.class)
public final class ProcessHubDashboardAutoConfiguration {

	private static final Pattern PATH = Pattern.compile("(/[\\w.~-]+)+");

	@Bean
	@ConditionalOnMissingBean
	DashboardFeed processHubDashboardFeed(ProcessHubs hubs) {
		return new DashboardFeed(hubs);
	}

	@Bean
	DashboardPath processHubDashboardPath(ProcessHubProperties properties) {
		String path = properties.dashboard().path();
		if (!PATH.matcher(path).matches()) {
			throw new InvalidHubPropertyException("processhub.dashboard.path", path,
					"Use a path such as /processhub or /admin/hubs, without a slash at its end.");
		}
		return new DashboardPath(path);
	}

	private static boolean isEndpointPath(String path, Environment environment) {
		String base = environment.getProperty("management.endpoints.web.base-path", "/actuator");
		String name = environment.getProperty("management.endpoints.web.path-mapping.processhub", "processhub");
		return path.equals((base.equals("/") ? "" : base) + "/" + name);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(HttpServlet.class)
	@ConditionalOnWebApplication(type = Type.SERVLET)
	static class ServletConfiguration {

		@Bean
		@ConditionalOnMissingBean(name = "processHubDashboard")
		ServletRegistrationBean<DashboardServlet> processHubDashboard(ProcessHubs hubs, DashboardFeed feed,
				DashboardPath dashboardPath, ProcessHubProperties properties, Environment environment) {
			String path = dashboardPath.value();
			boolean readOnly = properties.dashboard().readOnly();
			boolean showStates = properties.showStates();
			ServletRegistrationBean<DashboardServlet> servlet = isEndpointPath(path, environment)
					? new ServletRegistrationBean<>(new DashboardServlet(hubs, feed, readOnly, showStates, path),
							DashboardServlet.mappings(path))
					: new ServletRegistrationBean<>(new DashboardServlet(hubs, feed, readOnly, showStates, ""),
							path + "/*");
			servlet.setName("processHubDashboard");
			return servlet;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(HandlerMapping.class)
	@ConditionalOnWebApplication(type = Type.REACTIVE)
	static class ReactiveConfiguration {

		@Bean
		@ConditionalOnMissingBean(name = "processHubDashboard")
		DashboardHandlerMapping processHubDashboard(ApplicationContext context, DashboardFeed feed,
				DashboardPath dashboardPath, ProcessHubProperties properties) {
			String path = dashboardPath.value();
			return new DashboardHandlerMapping(context, feed, properties.dashboard().readOnly(),
					properties.showStates(), path, isEndpointPath(path, context.getEnvironment()));
		}

	}

	static final class PageHints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
			hints.resources().registerPattern("io/processhub/dashboard/page/*");
		}

	}

}
