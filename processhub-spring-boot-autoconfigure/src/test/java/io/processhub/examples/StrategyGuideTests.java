/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.Resource;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.annotation.HubProcess;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The examples of the pages about strategies: the YAML configures applications that run,
 * and the Java is in this package or below it.
 */
@Tag("integration")
class StrategyGuideTests {

	private static final Path DOCS = Path.of("..", "docs");

	private static final Path SOURCES = Path.of("src", "test", "java", "io", "processhub", "examples");

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ProcessHubAutoConfiguration.class))
		.withUserConfiguration(Printer.class, OldestFirst.class, BigNodesFirst.class)
		.withPropertyValues("processhub.cluster.port=" + FreePorts.next(), "processhub.cluster.discovery=none",
				"processhub.cluster.name=strategy-guides");

	@ParameterizedTest
	@ValueSource(strings = { "advanced/placement.md", "advanced/replication.md", "advanced/migration.md",
			"operate/failures.md", "advanced/extending.md" })
	void configurationsAreValid(String guide) throws IOException {
		List<String> configurations = snippets(guide, "yaml");
		assertThat(configurations).isNotEmpty();
		configurations.forEach((yaml) -> with(yaml).run((context) -> assertThat(context).hasNotFailed()));
	}

	@ParameterizedTest
	@ValueSource(strings = { "advanced/placement.md", "operate/failures.md", "advanced/extending.md" })
	void javaIsInThisPackage(String guide) throws IOException {
		String sources = sources();
		assertThat(snippets(guide, "java")).isNotEmpty()
			.allSatisfy((snippet) -> assertThat(sources).contains(withoutJavadocAndBlanks(snippet)));
	}

	@Test
	void callerSaysWhereGuidedProcessesRun() throws IOException {
		ApplicationContextRunner guided = with(snippets("advanced/placement.md", "yaml").get(1));
		guided.withPropertyValues("processhub.node-name=plant-south").run((context) -> {
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			startPrinter(hub);
			assertThat(hub.lookup("printer-2").orElseThrow().node().name()).isEqualTo("plant-south");
			assertThat(hub.lookup("printer-1")).as("process of another node").isEmpty();
		});
	}

	private static void startPrinter(ProcessHubOperations hub) {
		StartOptions options = StartOptions.defaults().withChildMapping(Map.of("printer-2", List.of("plant-south")));
		hub.start(List.of(ProcessSpec.of("printer-2", "printer")), options).join().orThrow();
	}

	@Test
	void counterAddsUpWhatBothSidesHaveCounted() {
		Counter counter = new Counter();
		counter.restoreState(3L);
		counter.mergeState(4L);
		assertThat(counter.handoverState()).isEqualTo(7);
	}

	private ApplicationContextRunner with(String yaml) {
		return this.runner.withInitializer((context) -> add(yaml, context.getEnvironment().getPropertySources()));
	}

	private static void add(String yaml, MutablePropertySources sources) {
		Resource guide = new ByteArrayResource(yaml.getBytes(StandardCharsets.UTF_8));
		try {
			new YamlPropertySourceLoader().load("guide", guide).forEach(sources::addLast);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static List<String> snippets(String guide, String language) throws IOException {
		return Pattern.compile("(?s)```" + language + "\n(.*?)```")
			.matcher(Files.readString(DOCS.resolve(guide)))
			.results()
			.map((match) -> match.group(1))
			.toList();
	}

	private static String sources() throws IOException {
		StringBuilder sources = new StringBuilder();
		try (Stream<Path> files = Files.walk(SOURCES)) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				sources.append(Files.readString(file));
			}
		}
		return withoutJavadocAndBlanks(sources.toString());
	}

	private static String withoutJavadocAndBlanks(String text) {
		return text.replaceAll("(?ms)^\\h*/\\*\\*.*?\\*/", "").replaceAll("\\s", "");
	}

	@HubProcess("printer")
	static class Printer {

	}

}
