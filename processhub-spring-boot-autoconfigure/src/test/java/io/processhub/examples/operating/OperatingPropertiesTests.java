/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.operating;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

import com.jayway.jsonpath.JsonPath;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.health.contributor.CompositeHealthContributor;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.unit.DataSize;

import io.processhub.autoconfigure.ClusterProperties;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.ProcessHubProperties;
import io.processhub.autoconfigure.health.ProcessHubHealthContributorAutoConfiguration;
import io.processhub.cluster.ClusterSettings.Discovery;
import io.processhub.testing.FreePorts;
import io.processhub.testing.TestCa;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the configuration examples. Examples that name other hosts are only bound.
 */
class OperatingPropertiesTests {

	@Test
	void machinesAreListed() throws IOException {
		ProcessHubProperties properties = bind(load(read("machines.yml")));
		assertThat(properties.nodeName()).isEqualTo("node-1");
		assertThat(properties.cluster().members()).containsExactly("10.0.0.11", "10.0.0.12", "10.0.0.13");
	}

	@Test
	void composeFileDiscoversItsOwnService() throws IOException {
		Map<String, Object> compose = new Yaml().load(read("compose.yaml"));
		Map<String, Object> variables = JsonPath.read(compose, "$.services.orders.environment");
		ClusterProperties cluster = bind(new SystemEnvironmentPropertySource("systemEnvironment", variables)).cluster();
		assertThat(cluster.discovery()).isEqualTo(Discovery.KUBERNETES);
		assertThat(cluster.kubernetes().serviceDns()).isEqualTo("orders");
	}

	@Test
	void memoryIsLimited() throws IOException {
		assertThat(bind(load(read("memory.yml"))).messages().memoryLimit()).isEqualTo(DataSize.ofMegabytes(256));
	}

	@Test
	void nodeRequiresTls(@TempDir Path directory) throws IOException {
		new TestCa().issue("nodes.internal").writeTo(directory);
		PropertySource<?> tls = load(read("tls.yml").replace("/etc/tls", directory.toString()));
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ProcessHubAutoConfiguration.class,
					ProcessHubHealthContributorAutoConfiguration.class))
			.withInitializer((context) -> context.getEnvironment().getPropertySources().addLast(tls))
			.withPropertyValues("processhub.cluster.discovery=none", "processhub.cluster.port=" + FreePorts.next())
			.run((context) -> {
				HealthIndicator hub = (HealthIndicator) context.getBean(CompositeHealthContributor.class)
					.getContributor("default");
				assertThat(hub.health().getDetails()).containsEntry("tls", "require");
			});
	}

	private static ProcessHubProperties bind(PropertySource<?> source) {
		return new Binder(ConfigurationPropertySources.from(source))
			.bind("processhub", Bindable.of(ProcessHubProperties.class),
					new NoUnboundElementsBindHandler(BindHandler.DEFAULT))
			.get();
	}

	private static PropertySource<?> load(String yaml) throws IOException {
		return new YamlPropertySourceLoader()
			.load("example", new ByteArrayResource(yaml.getBytes(StandardCharsets.UTF_8)))
			.get(0);
	}

	private static String read(String name) throws IOException {
		return new ClassPathResource(name, OperatingPropertiesTests.class).getContentAsString(StandardCharsets.UTF_8);
	}

}
