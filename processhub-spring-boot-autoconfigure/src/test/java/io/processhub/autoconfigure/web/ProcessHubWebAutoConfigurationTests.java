/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.web;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.method.ControllerAdviceBean;
import org.springframework.web.reactive.config.DelegatingWebFluxConfiguration;
import org.springframework.web.server.WebExceptionHandler;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.config.annotation.DelegatingWebMvcConfiguration;

import io.processhub.web.ReactiveHubExceptionHandler;
import io.processhub.web.ServletHubExceptionHandler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ProcessHubWebAutoConfiguration}.
 */
class ProcessHubWebAutoConfigurationTests {

	private static final AutoConfigurations CONFIGURATION = AutoConfigurations.of(ProcessHubWebAutoConfiguration.class);

	private final WebApplicationContextRunner servlet = new WebApplicationContextRunner()
		.withConfiguration(CONFIGURATION);

	private final ReactiveWebApplicationContextRunner reactive = new ReactiveWebApplicationContextRunner()
		.withConfiguration(CONFIGURATION);

	@Test
	void webApplicationsHaveAHandler() {
		this.servlet.run((context) -> assertThat(context).hasSingleBean(ServletHubExceptionHandler.class)
			.doesNotHaveBean(ReactiveHubExceptionHandler.class));
		this.reactive.run((context) -> assertThat(context).hasSingleBean(ReactiveHubExceptionHandler.class)
			.doesNotHaveBean(ServletHubExceptionHandler.class));
	}

	/**
	 * The names of the files are those of the annotations that {@code @WebMvcTest} and
	 * {@code @WebFluxTest} have.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "webmvc.test.autoconfigure.AutoConfigureWebMvc",
			"webflux.test.autoconfigure.AutoConfigureWebFlux" })
	void testsOfControllersHaveAHandler(String annotation) throws IOException {
		assertThat(new ClassPathResource("META-INF/spring/org.springframework.boot." + annotation + ".imports")
			.getContentAsString(StandardCharsets.UTF_8)).contains(ProcessHubWebAutoConfiguration.class.getName());
	}

	@Test
	void adviceOfTheApplicationComesFirst() {
		this.servlet.withBean(Advice.class).run(ProcessHubWebAutoConfigurationTests::assertAdviceIsFirst);
		this.reactive.withBean(Advice.class).run(ProcessHubWebAutoConfigurationTests::assertAdviceIsFirst);
	}

	private static void assertAdviceIsFirst(ApplicationContext context) {
		assertThat(ControllerAdviceBean.findAnnotatedBeans(context)).hasSize(2)
			.first()
			.extracting(ControllerAdviceBean::getBeanType)
			.isEqualTo(Advice.class);
	}

	@Test
	void backsOffWhenTheApplicationResolvesExceptions() {
		this.servlet.withBean(HandlerExceptionResolver.class, () -> mock(HandlerExceptionResolver.class))
			.run((context) -> assertThat(context).doesNotHaveBean(ServletHubExceptionHandler.class));
		this.reactive.withBean(WebExceptionHandler.class, () -> mock(WebExceptionHandler.class))
			.run((context) -> assertThat(context).doesNotHaveBean(ReactiveHubExceptionHandler.class));
	}

	@Test
	void enableWebMvcAndEnableWebFluxNeedAHandlerBean() {
		this.servlet.withUserConfiguration(DelegatingWebMvcConfiguration.class)
			.run((context) -> assertThat(ControllerAdviceBean.findAnnotatedBeans(context)).isEmpty())
			.withBean(ServletHubExceptionHandler.class)
			.run((context) -> assertThat(ControllerAdviceBean.findAnnotatedBeans(context)).hasSize(1));
		this.reactive.withUserConfiguration(DelegatingWebFluxConfiguration.class)
			.run((context) -> assertThat(ControllerAdviceBean.findAnnotatedBeans(context)).isEmpty())
			.withBean(ReactiveHubExceptionHandler.class)
			.run((context) -> assertThat(ControllerAdviceBean.findAnnotatedBeans(context)).hasSize(1));
	}

	@Test
	void backsOffWithoutWeb() {
		this.servlet.withClassLoader(new FilteredClassLoader(DispatcherServlet.class))
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean("processHubExceptionHandler"));
		new ApplicationContextRunner().withConfiguration(CONFIGURATION)
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean("processHubExceptionHandler"));
	}

	@ControllerAdvice
	static class Advice {

	}

}
