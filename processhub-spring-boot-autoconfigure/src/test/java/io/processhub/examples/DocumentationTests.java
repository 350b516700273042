/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that each snippet of the manual is part of a tested example, apart from white
 * space, comments, the package, {@code private} and ellipses. A snippet that another test
 * runs, or that shows another product, directly follows an HTML comment that says so.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DocumentationTests {

	private static final Pattern SNIPPET = Pattern.compile("(?s)(?<!-->\n)```(?:java|js|yaml)\n(.*?)```");

	private static final Pattern IGNORED = Pattern
		.compile("(?m)^\\s*/\\*(?s:.*?)\\*/|^package .*;$|//.*|\\bprivate\\b|\\s");

	private static final List<Path> EXAMPLES = List.of(Path.of("src/test/java/io/processhub/examples"),
			Path.of("src/test/resources/io/processhub/examples"),
			Path.of("../processhub-sample-app/src/main/resources/static/subscribe.js"),
			Path.of("../processhub-sample-app/src/test/java/io/processhub/sample/PostgresProfileTests.java"));

	private final List<String> examples;

	DocumentationTests() throws IOException {
		this.examples = examples();
	}

	@ParameterizedTest
	@MethodSource("io.processhub.examples.LinkTests#pages")
	void snippetsAreFromExamples(Path page) throws IOException {
		List<String> snippets = SNIPPET.matcher(Files.readString(page))
			.results()
			.map((match) -> match.group(1))
			.toList();
		assertThat(snippets)
			.filteredOn((snippet) -> this.examples.stream().noneMatch((example) -> shows(snippet, example)))
			.as("snippets that no example contains")
			.isEmpty();
	}

	private static boolean shows(String snippet, String example) {
		int from = 0;
		for (String part : snippet.split("…")) {
			String text = normalize(part);
			int at = example.indexOf(text, from);
			if (at < 0) {
				return false;
			}
			from = at + text.length();
		}
		return true;
	}

	private static List<String> examples() throws IOException {
		List<String> examples = new ArrayList<>();
		for (Path directory : EXAMPLES) {
			try (Stream<Path> files = Files.walk(directory)) {
				files.filter(Files::isRegularFile).map(DocumentationTests::read).forEach(examples::add);
			}
		}
		return examples;
	}

	private static String read(Path file) {
		try {
			return normalize(Files.readString(file));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static String normalize(String text) {
		return IGNORED.matcher(text).replaceAll("");
	}

}
