/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that the files and headings exist to which the README and the manual link.
 */
class LinkTests {

	private static final Pattern CODE = Pattern.compile("(?ms)^```.*?^```$");

	private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:)([^)#]*)#?([^)]*)\\)");

	private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

	@ParameterizedTest
	@MethodSource("pages")
	void linksLeadSomewhere(Path page) throws IOException {
		assertThat(find(LINK, page)).allSatisfy((link) -> {
			Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
			assertThat(link.group(1)).doesNotContain("target/");
			assertThat(target).exists();
			if (!link.group(2).isEmpty()) {
				assertThat(find(HEADING, target)).extracting((heading) -> anchor(heading.group(1)))
					.contains(link.group(2));
			}
		});
	}

	static List<Path> pages() throws IOException {
		try (Stream<Path> guides = Files.walk(Path.of("..", "docs"))) {
			return Stream.concat(Stream.of(Path.of("..", "README.md")), guides)
				.filter((file) -> file.toString().endsWith(".md") && !file.toString().contains("/build/"))
				.sorted()
				.toList();
		}
	}

	private static List<MatchResult> find(Pattern pattern, Path page) throws IOException {
		return pattern.matcher(CODE.matcher(Files.readString(page)).replaceAll("")).results().toList();
	}

	/**
	 * Return the anchor that GitHub makes of a heading.
	 */
	private static String anchor(String heading) {
		return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-');
	}

}
