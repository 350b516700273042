/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanNameGenerator;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.context.annotation.ConfigurationClassPostProcessor;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.type.AnnotationMetadata;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.context.samename.Caches;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link HubProcessBeanNames}.
 */
@ExtendWith(OutputCaptureExtension.class)
class HubProcessBeanNamesTests {

	private static final String UNNAMED = "io.processhub.context.unnamed";

	@Test
	void hubsHaveTypesOfTheSameNameByComponentScan() {
		SpringApplication application = new SpringApplication(Caches.class);
		application.setWebApplicationType(WebApplicationType.NONE);
		try (ConfigurableApplicationContext context = application.run()) {
			assertThat(context.getBeanNamesForAnnotation(HubProcess.class)).hasSize(2)
				.contains("cache")
				.containsAnyOf("cache@orders", "cache@devices");
			Map<String, HubProcesses> found = HubProcessScanner.scan(context.getBeanFactory(),
					Map.of("orders", Durability.CLUSTER, "devices", Durability.CLUSTER), "orders");
			assertThat(found.get("orders").types()).containsOnlyKeys("cache");
			assertThat(found.get("devices").types()).containsOnlyKeys("cache");
			assertThat(context.getBeanNamesForType(Caches.class)).containsExactly("caches");
		}
	}

	@Test
	void unnamedTypesOfTheSameNameKeepTheirNamesWithAWarning(CapturedOutput output) {
		Map<String, HubProcesses> found = scan(OrdersFirst.class);
		assertThat(found.get("orders").types()).containsOnlyKeys("cache");
		assertThat(found.get("devices").types()).containsOnlyKeys("cache@devices");
		found = scan(DevicesFirst.class);
		assertThat(found.get("orders").types()).containsOnlyKeys("cache@orders");
		assertThat(found.get("devices").types()).containsOnlyKeys("cache");
		assertThat(output).containsSubsequence("orders.Cache", "@HubProcess(value = \"cache\"", "devices.Cache",
				"@HubProcess(value = \"cache@devices\"", "devices.Cache", "@HubProcess(value = \"cache\"",
				"orders.Cache", "@HubProcess(value = \"cache@orders\"");
	}

	@Test
	void namedTypesOfTheSameNameCauseNoWarning(CapturedOutput output) {
		scan(Caches.class);
		assertThat(output).doesNotContain("order of the component scan");
	}

	@Test
	void suffixThatIsSetInTheAnnotationIsKeptWithoutAWarning(CapturedOutput output) {
		Map<String, HubProcesses> found = scan(PinnedCache.class, OrdersOnly.class);
		assertThat(found.get("orders").types()).containsOnlyKeys("cache");
		assertThat(found.get("devices").types()).containsOnlyKeys("cache@devices");
		assertThat(output).doesNotContain("order of the component scan");
	}

	private static Map<String, HubProcesses> scan(Class<?>... sources) {
		SpringApplication application = new SpringApplication(sources);
		application.setWebApplicationType(WebApplicationType.NONE);
		try (ConfigurableApplicationContext context = application.run()) {
			return HubProcessScanner.scan(context.getBeanFactory(),
					Map.of("orders", Durability.CLUSTER, "devices", Durability.CLUSTER), "orders");
		}
	}

	@Test
	void registrarsReceiveTheDefaultGenerator() {
		SpringApplication application = new SpringApplication(Caches.class, WithRegistrar.class);
		application.setWebApplicationType(WebApplicationType.NONE);
		try (ConfigurableApplicationContext context = application.run()) {
			assertThat(context.getBean("generatorOfRegistrar"))
				.isSameAs(ConfigurationClassPostProcessor.IMPORT_BEAN_NAME_GENERATOR);
		}
	}

	@Test
	void initializerOfTheApplicationCanSetAGenerator() {
		SpringApplication application = new SpringApplication(Caches.class);
		application.setWebApplicationType(WebApplicationType.NONE);
		application.addInitializers((AnnotationConfigApplicationContext context) -> context
			.setBeanNameGenerator((definition, registry) -> "my." + definition.getBeanClassName()));
		try (ConfigurableApplicationContext context = application.run()) {
			assertThat(context.getBeanNamesForAnnotation(HubProcess.class)).hasSize(2)
				.allMatch((name) -> name.startsWith("my."));
		}
	}

	@ComponentScan({ UNNAMED + ".orders", UNNAMED + ".devices" })
	static class OrdersFirst {

	}

	@ComponentScan({ UNNAMED + ".devices", UNNAMED + ".orders" })
	static class DevicesFirst {

	}

	@ComponentScan(UNNAMED + ".orders")
	static class OrdersOnly {

	}

	@HubProcess(value = "cache@devices", hub = "devices")
	static class PinnedCache {

	}

	@Import(Registrar.class)
	static class WithRegistrar {

	}

	static class Registrar implements ImportBeanDefinitionRegistrar {

		@Override
		public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry,
				BeanNameGenerator generator) {
			registry.registerBeanDefinition("generatorOfRegistrar",
					new RootBeanDefinition(BeanNameGenerator.class, () -> generator));
		}

	}

}
