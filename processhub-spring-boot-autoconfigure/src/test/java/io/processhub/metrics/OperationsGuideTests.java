/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.metrics;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the guide to operating hubs has an advice for each alert.
 */
class OperationsGuideTests {

	private static final Path DOCS = Path.of("../docs");

	@Test
	void everyAlertHasItsAdvice() throws IOException {
		List<String> alerts = find("prometheus/processhub-alerts.yml", "- alert: (\\w+)");
		assertThat(alerts).isNotEmpty();
		assertThat(find("operate/runbook.md", "(?m)^\\| `(ProcessHub\\w+)` \\|")).isEqualTo(alerts);
	}

	/**
	 * An increase is there for as long as its range: a rule that waits for that long
	 * never fires for a single burst.
	 */
	@Test
	void alertOnAnIncreaseWaitsForLessThanItsRange() throws IOException {
		String rules = Files.readString(DOCS.resolve("prometheus/processhub-alerts.yml"));
		List<MatchResult> increases = Pattern.compile("increase\\(.*\\[(\\d+)m]\\)\\) > 0\\s+for: (\\d+)m")
			.matcher(rules)
			.results()
			.toList();
		assertThat(increases).hasSize(2)
			.allSatisfy((increase) -> assertThat(Integer.parseInt(increase.group(2)))
				.isLessThan(Integer.parseInt(increase.group(1))));
	}

	private static List<String> find(String file, String pattern) throws IOException {
		return Pattern.compile(pattern)
			.matcher(Files.readString(DOCS.resolve(file)))
			.results()
			.map((MatchResult result) -> result.group(1))
			.toList();
	}

}
