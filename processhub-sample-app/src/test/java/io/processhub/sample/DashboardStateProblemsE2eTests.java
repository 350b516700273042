/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.http.HttpStatus;

import io.processhub.unserializable.BoardController;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that dashboard, health and meters show a state that cannot be handed over.
 */
@Tag("browser")
@Tag("slow")
@Tag("extended")
class DashboardStateProblemsE2eTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	@RegisterExtension
	static final SampleCluster cluster = new SampleCluster("256m", "--processhub.node-name={name}",
			"--spring.main.sources=" + BoardController.class.getName());

	@TempDir
	static Path classes;

	private static Browser browser;

	@BeforeAll
	static void openBrowser() {
		browser = Browser.start();
		cluster.use(() -> UnpackedSample.present().withPackageOf(BoardController.class, classes));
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
		shown.post("/board/thread").expect(HttpStatus.OK);
		awaitTexts("#state-problems summary",
				"The state of 1 process on %s cannot be handed over, and may be lost when the node stops."
					.formatted(shown.name()));
		browser.find("#state-problems summary").click();
		assertThat(browser.texts("#state-problems li")).singleElement()
			.asString()
			.startsWith("board-1: 'notes[<b>key</b>]' (java.lang.Thread) is refused because");
		browser.takeScreenshot("state-problems");
		assertThat(shown.get("/actuator/health").expect(HttpStatus.OK).json().findPath("unserializable").asInt())
			.isOne();
		assertThat(unserializableStates(shown)).isOne();
		shown.delete("/board/thread").expect(HttpStatus.OK);
		awaitTexts("#state-problems summary", "");
		assertThat(shown.get("/actuator/health").body()).doesNotContain("stateProblems");
		assertThat(unserializableStates(shown)).isZero();
		assertThat(browser.problems()).isEmpty();
	}

	private static int unserializableStates(SampleNode node) {
		return node.get("/actuator/metrics/processhub.states.unserializable")
			.json()
			.at("/measurements/0/value")
			.asInt();
	}

	private static void awaitTexts(String selector, String... texts) {
		SampleCluster.await(TIMEOUT).untilAsserted(() -> assertThat(browser.texts(selector)).isEqualTo(List.of(texts)));
	}

}
