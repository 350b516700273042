/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

import org.springframework.http.HttpStatus;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the dashboard, in a browser, while a node is killed.
 */
@Tag("browser")
@Tag("slow")
class DashboardE2eTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	@RegisterExtension
	static final SampleCluster cluster = new SampleCluster("512m", "--processhub.node-name={name}",
			"--processhub.dashboard.read-only=false");

	private static Browser browser;

	@BeforeAll
	static void openBrowser() {
		browser = Browser.start();
		cluster.ensureNodes(3);
		cluster.node(0).post("/api/devices?count=10000&prefix=twin").expect(HttpStatus.CREATED);
	}

	@AfterAll
	static void closeBrowser() {
		if (browser != null) {
			browser.close();
		}
	}

	@Test
	void processesOfAKilledNodeAreSeenToMove() {
		SampleNode shown = cluster.node(0);
		SampleNode victim = cluster.node(2);
		browser.open(shown.address() + "/processhub#page=cluster", "light");
		awaitTexts("#summary", "10,051 processes on 3 nodes");
		assertThat(browser.texts(".node h2")).hasSize(3).anyMatch((name) -> name.startsWith(victim.name()));
		browser.takeScreenshot("three-nodes");

		victim.kill();
		awaitTexts("#summary", "10,051 processes on 2 nodes");
		awaitTexts(".gone h2", victim.name());
		SampleCluster.await(TIMEOUT)
			.untilAsserted(() -> assertThat(browser.texts("#events li"))
				.anyMatch((event) -> event.endsWith("taken over by node-1: node-3 was lost with their states"))
				.anyMatch((event) -> event.endsWith("taken over by node-2: node-3 was lost with their states")));
		browser.takeScreenshot("after-a-kill");

		browser.openOnPhone(shown.address() + "/processhub#page=cluster");
		awaitTexts(".gone h2", victim.name());
		assertThat(Stream.of("#happenings", ".gone", ".node:not(.gone)").map(DashboardE2eTests::top)).isSorted();
		browser.takeScreenshot("phone");
		browser.open(shown.address() + "/processhub#page=cluster", "light");
		awaitTexts("#summary", "10,051 processes on 2 nodes");

		findAndShow("twin-12");
		browser.open(cluster.node(1).address() + "/processhub/#page=cluster", "dark");
		awaitTexts("#summary", "10,051 processes on 2 nodes");
		browser.takeScreenshot("dark");
		assertThat(browser.problems()).isEmpty();

		cluster.node(1).kill();
		SampleCluster.await(TIMEOUT)
			.untilAsserted(() -> assertThat(browser.find("#connection").getText()).startsWith("Not connected"));
		browser.takeScreenshot("not-connected");
	}

	@Test
	void nodesAreDrainedAndProcessesMovedFromThePage() {
		cluster.ensureNodes(3);
		browser.open(cluster.node(0).address() + "/processhub#page=cluster", "light");
		awaitTexts(".node:not(.gone) button", "Drain", "Drain", "Drain");
		browser.confirm(".node:not(.gone):nth-child(2) button");
		awaitTexts(".node:not(.gone):nth-child(2) .load strong", "0");
		awaitTexts(".node:not(.gone) button", "Drain", "Take processes again", "Drain");
		browser.takeScreenshot("drained");

		browser.find(".node:not(.gone):nth-child(2) button").click();
		awaitTexts(".node:not(.gone) button", "Drain", "Drain", "Drain");
		browser.type("/", "twin-7");
		awaitTexts("#found-count", "1,111 processes, the first 12:");
		browser.type(Keys.ARROW_DOWN, Keys.ENTER);
		awaitTexts("#process-title", "twin-7");
		SampleCluster.await(TIMEOUT).until(() -> browser.count("#process select") == 1);
		String target = browser.texts("#process select option").get(1);
		browser.find("#process select").sendKeys(target);
		awaitTexts("#process .now", "Runs on " + target);
		browser.takeScreenshot("moved");
		assertThat(browser.problems()).isEmpty();
	}

	/**
	 * Find a process and look at it, with the keyboard only.
	 */
	private static void findAndShow(String id) {
		browser.type("/", id.toUpperCase(Locale.ROOT));
		awaitTexts("#found-count", "111 processes, the first 12:");
		browser.takeScreenshot("search");
		browser.type(Keys.ARROW_DOWN, Keys.ENTER);
		awaitTexts("#process-title", id);
		SampleCluster.await(TIMEOUT).until(() -> browser.count("#process .now.active") == 1);
		browser.takeScreenshot("details");
		browser.execute("history.back()");
		SampleCluster.await(TIMEOUT).until(() -> browser.find("#cluster").isDisplayed());
	}

	private static int top(String selector) {
		return browser.find(selector).getLocation().getY();
	}

	private static void awaitTexts(String selector, String... texts) {
		SampleCluster.await(TIMEOUT).untilAsserted(() -> assertThat(browser.texts(selector)).isEqualTo(List.of(texts)));
	}

}
