/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;

import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.http.HttpStatus;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the page of live prices in a browser behind a reverse proxy.
 */
@Tag("browser")
@Tag("slow")
@Tag("extended")
class PricesE2eTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final String RECORD_ROUNDS = """
			window.rounds = [];
			new MutationObserver((changes) => changes.forEach((change) => rounds.push(+change.addedNodes[0].data)))
				.observe(document.getElementById("round"), { childList: true });
			""";

	@RegisterExtension
	static final SampleCluster cluster = new SampleCluster("512m", "--processhub.node-name={name}",
			"--sample.replay.enabled=false")
		.withDatabase();

	@Test
	void pageShowsEachRoundOnceDuringRollingRestartAndFailover() throws IOException {
		try (Browser browser = Browser.start()) {
			cluster.ensureNodes(2);
			SampleNode first = cluster.node(0);
			SampleNode second = cluster.node(1);
			try (ReverseProxy proxy = new ReverseProxy(first)) {
				openPrices(browser, proxy);

				// The proxy still routes to the stopped node. Its 502 response closes
				// the EventSource, so the page has to resubscribe
				shutDown(first);
				SampleCluster.await(TIMEOUT).until(() -> proxy.badGateways() > 0);
				proxy.routeTo(second);
				awaitPricesFrom(second, browser);
				SampleNode third = cluster.addNode();

				// The proxy switches in time: EventSource reconnects with Last-Event-ID
				proxy.routeTo(third);
				shutDown(second);
				awaitPricesFrom(third, browser);
				SampleNode fourth = cluster.addNode();

				// The response stays open while the process moves and fails over
				third.post("/actuator/processhub/default/drain").expect(HttpStatus.NO_CONTENT);
				awaitPricesFrom(fourth, browser);
				fourth.kill();
				awaitPricesFrom(third, browser);

				assertRoundsAreConsecutive(browser);
				assertThat(browser.count("#prices tr")).isEqualTo(3);
				assertThat(browser.problems()).allSatisfy((problem) -> assertThat(problem).contains("status of 502"));
				browser.takeScreenshot("prices");
			}
		}
	}

	private static void openPrices(Browser browser, ReverseProxy proxy) {
		browser.open(proxy.address() + "/", "light");
		browser.takeScreenshot("index");
		browser.find("a[href='prices.html']").click();
		SampleCluster.await(TIMEOUT).until(() -> round(browser) > 0);
		browser.execute(RECORD_ROUNDS);
	}

	private static void shutDown(SampleNode node) {
		node.terminate();
		node.awaitExit(TIMEOUT);
		assertThat(node.log()).contains("Graceful shutdown complete").doesNotContain("HubNotRunningException");
	}

	private static void awaitPricesFrom(SampleNode node, Browser browser) {
		SampleCluster.await(TIMEOUT).until(() -> browser.find("#node").getText().equals(node.name()));
		long before = round(browser);
		SampleCluster.await(TIMEOUT).until(() -> round(browser) > before + 2);
	}

	private static void assertRoundsAreConsecutive(Browser browser) {
		List<?> rounds = (List<?>) browser.execute("return rounds");
		long first = (Long) rounds.get(0);
		assertThat(rounds).asInstanceOf(InstanceOfAssertFactories.LIST)
			.containsExactlyElementsOf(LongStream.range(first, first + rounds.size()).boxed().toList());
		SampleCluster.print("The page showed %d consecutive rounds", rounds.size());
	}

	private static long round(Browser browser) {
		return Long.parseLong(browser.find("#round").getText());
	}

}
