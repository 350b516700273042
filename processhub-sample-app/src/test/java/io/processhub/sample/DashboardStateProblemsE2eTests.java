/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.http.HttpStatus;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the banner of the dashboard about state that cannot be handed over.
 */
@Tag("browser")
@Tag("slow")
class DashboardStateProblemsE2eTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	@RegisterExtension
	static final SampleCluster cluster = new SampleCluster("256m", "--processhub.node-name={name}");

	private static Browser browser;

	@BeforeAll
	static void openBrowser() {
		browser = Browser.start();
		cluster.ensureNodes(1);
	}

	@AfterAll
	static void closeBrowser() {
		if (browser != null) {
			browser.close();
		}
	}

	@Test
	void stateProblemsAreShownUntilTheyAreResolved() {
		SampleNode shown = cluster.node(0);
		browser.open(shown.address() + "/processhub", "light");
		awaitTexts("#connection", "Live");
		// No process of the sample has such a state, so the events of the node get one
		browser.execute(
				"""
						window.parse = JSON.parse;
						JSON.parse = (text) => ({ ...parse(text), stateProblems: { count: 12, reasons: { "twin-1": "a <b>cycle</b>" } } });
						""");
		shown.post("/api/devices/flawed").expect(HttpStatus.CREATED);
		awaitTexts("#state-problems summary",
				"The state of 12 processes on %s cannot be handed over, and may be lost when the node stops."
					.formatted(shown.name()));
		browser.find("#state-problems summary").click();
		awaitTexts("#state-problems li", "twin-1: a <b>cycle</b>");
		browser.takeScreenshot("state-problems");
		browser.execute("JSON.parse = window.parse");
		shown.delete("/api/devices/flawed").expect(HttpStatus.NO_CONTENT);
		awaitTexts("#state-problems summary", "");
		assertThat(browser.problems()).isEmpty();
	}

	private static void awaitTexts(String selector, String... texts) {
		SampleCluster.await(TIMEOUT).untilAsserted(() -> assertThat(browser.texts(selector)).isEqualTo(List.of(texts)));
	}

}
