/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.time.Duration;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.http.HttpStatus;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for live prices in a browser, while their process moves and its node is killed.
 */
@Tag("browser")
@Tag("slow")
class PricesE2eTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(25);

	@RegisterExtension
	static final SampleCluster cluster = new SampleCluster("512m", "--processhub.node-name={name}",
			"--sample.replay.enabled=false")
		.withDatabase();

	@Test
	void pricesGoOnUntilTheNodeOfThePageLeaves() {
		try (Browser browser = Browser.start()) {
			cluster.ensureNodes(2);
			SampleNode shown = cluster.node(0);
			SampleNode other = cluster.node(1);
			browser.open(shown.address() + "/prices.html", "light");
			SampleCluster.await(TIMEOUT).until(() -> round(browser) > 0);
			shown.post("/actuator/processhub/default/drain").expect(HttpStatus.NO_CONTENT);
			awaitPricesFrom(other, browser);
			other.kill();
			awaitPricesFrom(shown, browser);
			assertThat(browser.count("#prices tr")).isEqualTo(3);
			assertThat(browser.problems()).isEmpty();
			browser.takeScreenshot("prices");
			shown.terminate();
			shown.awaitExit(Duration.ofSeconds(60));
			assertThat(shown.log()).contains("Graceful shutdown complete").doesNotContain("HubNotRunningException");
		}
	}

	private static void awaitPricesFrom(SampleNode node, Browser browser) {
		SampleCluster.await(TIMEOUT).until(() -> browser.find("#node").getText().equals(node.name()));
		long before = round(browser);
		SampleCluster.await(TIMEOUT).until(() -> round(browser) > before + 2);
	}

	private static long round(Browser browser) {
		return Long.parseLong(browser.find("#round").getText());
	}

}
