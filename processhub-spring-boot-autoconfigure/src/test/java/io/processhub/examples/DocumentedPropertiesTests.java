/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.jayway.jsonpath.JsonPath;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.config.YamlPropertiesFactoryBean;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The properties that guides show, of hubs and of Spring Boot, exist.
 */
class DocumentedPropertiesTests {

	private static final Pattern YAML = Pattern.compile("(?s)```yaml\n(.*?)```");

	@ParameterizedTest
	@ValueSource(strings = { "reference/endpoint.md", "operate/dashboard.md", "operate/observability.md",
			"advanced/own-hazelcast.md" })
	void propertiesExist(String guide) throws IOException {
		Set<String> known = known();
		List<String> shown = YAML.matcher(Files.readString(Path.of("..", "docs", guide)))
			.results()
			.flatMap((example) -> properties(example.group(1)))
			.toList();
		assertThat(shown).isNotEmpty()
			.allSatisfy((property) -> assertThat(known)
				.anyMatch((name) -> property.equals(name) || property.startsWith(name + ".")));
	}

	private static Stream<String> properties(String yaml) {
		YamlPropertiesFactoryBean properties = new YamlPropertiesFactoryBean();
		properties.setResources(new ByteArrayResource(yaml.getBytes(StandardCharsets.UTF_8)));
		return Objects.requireNonNull(properties.getObject()).keySet().stream().map(String::valueOf);
	}

	private static Set<String> known() throws IOException {
		Set<String> known = new HashSet<>();
		Resource[] metadata = new PathMatchingResourcePatternResolver()
			.getResources("classpath*:META-INF/spring-configuration-metadata.json");
		for (Resource each : metadata) {
			List<String> names = JsonPath.parse(each.getContentAsString(StandardCharsets.UTF_8))
				.read("$..properties[*].name");
			known.addAll(names);
		}
		return known;
	}

}
