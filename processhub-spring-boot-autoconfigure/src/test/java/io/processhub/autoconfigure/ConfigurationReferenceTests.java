/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import com.jayway.jsonpath.JsonPath;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import org.springframework.core.io.ClassPathResource;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Keeps the reference of all properties equal to their metadata. Written anew with
 * {@code -Ddocs.update=true}.
 */
class ConfigurationReferenceTests {

	private static final Path REFERENCE = Path.of("..", "docs", "reference/properties.md");

	private static final String HUB = "META-INF/spring/configuration-metadata/io.processhub.autoconfigure.HubProperties";

	@Test
	void referenceIsWhatTheMetadataSay() throws IOException {
		String reference = """
				# Configuration properties

				Alternatives to a default are in parentheses. [Configuration](../operate/configuration.md) has examples.

				## Application

				%s
				## Hub

				These properties have the prefix `processhub.hubs.<id>.`

				%s
				## Process

				These properties have the prefix `processhub.hubs.<id>.processes[<index>].`

				%s""".formatted(table("META-INF/spring-configuration-metadata.json"), table(HUB + ".json"),
				table(HUB + "$StaticProcess.json"));
		if (Boolean.getBoolean("docs.update")) {
			Files.writeString(REFERENCE, reference);
		}
		assertThat(REFERENCE).content().isEqualTo(reference);
	}

	private static String table(String resource) throws IOException {
		String metadata = new ClassPathResource(resource).getContentAsString(StandardCharsets.UTF_8);
		List<Map<String, Object>> properties = JsonPath.parse(metadata).read("$.properties");
		StringBuilder table = new StringBuilder("| property | default | |\n|---|---|---|\n");
		for (Map<String, Object> property : properties) {
			String name = (String) property.get("name");
			// The metadata has the default access of an endpoint with an underscore
			Object value = name.endsWith(".access") ? String.valueOf(property.get("defaultValue")).replace('_', '-')
					: property.get("defaultValue");
			table.append("| `%s` | %s | %s |\n".formatted(name, values(value, choices(metadata, property)),
					((String) property.get("description")).replace("*", "\\*").replace("|", "\\|")));
		}
		return table.toString();
	}

	private static List<Object> choices(String metadata, Map<String, Object> property) {
		String name = (String) property.get("name");
		if (name.endsWith(".strategy")) {
			return JsonPath.parse(metadata).read("$.hints[?(@.name == '" + name + "')].values[*].value");
		}
		String type = ((String) property.get("type")).replaceFirst("<.*", "");
		Object[] constants = ClassUtils.resolveClassName(type, null).getEnumConstants();
		return (constants == null) ? List.of()
				: Arrays.stream(constants)
					.<Object>map((constant) -> ((Enum<?>) constant).name().toLowerCase(Locale.ROOT).replace('_', '-'))
					.toList();
	}

	private static String values(@Nullable Object byDefault, List<Object> choices) {
		List<String> others = choices.stream()
			.filter((choice) -> !choice.equals(byDefault))
			.map((choice) -> "`" + choice + "`")
			.toList();
		return (((byDefault != null) ? "`" + byDefault + "`" : "")
				+ (others.isEmpty() ? "" : " (" + String.join(", ", others) + ")"))
			.strip();
	}

}
