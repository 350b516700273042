/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.StaleElementReferenceException;

import org.springframework.http.HttpStatus;

import io.processhub.shop.ShopController;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the dashboard reports the problems of every node.
 */
@Tag("browser")
@Tag("slow")
@TestMethodOrder(OrderAnnotation.class)
class DashboardOverviewE2eTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	@RegisterExtension
	static final SampleCluster cluster = new SampleCluster("400m", "--processhub.node-name={name}",
			"--sample.replay.enabled=false", "--processhub.executor.worker-threads=16",
			"--processhub.messages.retry.max-attempts=1", "--spring.main.sources=" + ShopController.class.getName())
		.withDatabase();

	@TempDir
	static Path classes;

	@AutoClose
	private final Browser browser = Browser.start();

	@BeforeEach
	void startNodes() {
		cluster.use(() -> UnpackedSample.present().withPackageOf(ShopController.class, classes));
		cluster.ensureNodes(2);
	}

	/**
	 * Runs first, because the customers of the other test keep the nodes busy.
	 */
	@Test
	@Order(1)
	void passivatedOrderShowsWhyItWaitsAndIsPaidOnceItsTaskResumes() {
		DelayedOrderScenario scenario = new DelayedOrderScenario(this.browser, cluster.node(0), cluster.node(1));
		scenario.placeOrderDuringOutage();
		scenario.findCauseInTwoClicks();
		scenario.pauseCharges();
		scenario.repairProvider();
		scenario.assertThatNewOrderWaits();
		scenario.resumeCharges();
		scenario.assertThatOrdersArePaid();
		assertThat(this.browser.problems()).isEmpty();
	}

	@Test
	void hangingProviderIsNamedWhileOtherTypesAreServed() {
		List<SampleNode> nodes = List.of(cluster.node(0), cluster.node(1));
		SampleNode shown = nodes.get(0);
		nodes.get(1).post("/shop/customers").expect(HttpStatus.OK);
		this.browser.open(shown.address() + "/processhub", "light");
		awaitText("#methods", "cart ShopController.Cart.add");
		this.browser.takeScreenshot("overview");

		nodes.forEach((node) -> node.post("/shop/outage").expect(HttpStatus.OK));
		shown.post("/shop/orders").expect(HttpStatus.OK);
		awaitText("#verdict .critical", "purchase ShopController.Order.pay", "timed out in the last minute",
				"On node-1 and node-2, 100 handlers have been running");
		awaitText("#handlers", "OrderProcess.chargeCard(ShopController.java:");
		await(() -> assertThat(busyThreadsOfOrders()).isEqualTo(100));
		shown.post("/shop/carts").expect(HttpStatus.OK);
		this.browser.takeScreenshot("overview-hanging");
		this.browser.openOnPhone(shown.address() + "/processhub");
		awaitText("#verdict .critical", "ShopController.Order.pay");
		this.browser.takeScreenshot("overview-phone");

		shown.post("/shop/receipts").expect(HttpStatus.OK);
		this.browser.open(shown.address() + "/processhub", "dark");
		awaitText("#backlog", "12 dead", "java.lang.IllegalStateException", "Retry 12");
		this.browser.takeScreenshot("overview-messages");
		nodes.forEach((node) -> node.delete("/shop/outage").expect(HttpStatus.OK));
		await(() -> this.browser.confirm("#backlog button"));
		awaitText("#answer", "12 messages are delivered again.");
		awaitText("#backlog", "0 dead");
		assertThat(this.browser.problems()).isEmpty();
	}

	private int busyThreadsOfOrders() {
		return Pattern.compile("purchase (\\d+)")
			.matcher(String.join("\n", this.browser.texts("#load")))
			.results()
			.mapToInt((match) -> Integer.parseInt(match.group(1)))
			.sum();
	}

	private void awaitText(String selector, String... parts) {
		await(() -> assertThat(String.join("\n", this.browser.texts(selector))).contains(parts));
	}

	/**
	 * Repeat a step, also if the page has replaced an element meanwhile.
	 */
	private static void await(Runnable step) {
		SampleCluster.await(TIMEOUT).ignoreException(StaleElementReferenceException.class).untilAsserted(step::run);
	}

}
