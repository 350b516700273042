/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.time.Duration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Follows the instructions of the page of orders in a browser. The order is placed on one
 * node, and investigated on another.
 */
final class DelayedOrderScenario {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private final Browser browser;

	private final SampleNode shop;

	private final SampleNode dashboard;

	DelayedOrderScenario(Browser browser, SampleNode shop, SampleNode dashboard) {
		this.browser = browser;
		this.shop = shop;
		this.dashboard = dashboard;
	}

	void placeOrderDuringOutage() {
		this.browser.open(this.shop.address() + "/orders.html", "light");
		click("#provider.up button");
		awaitText("#provider", "is down");
		click("#place");
		awaitText("#orders", "order-1 1 valid charging");
		this.browser.takeScreenshot("orders-outage");
		awaitPassivation("order-1");
	}

	void findCauseInTwoClicks() {
		this.browser.open(this.dashboard.address() + "/processhub", "light");
		awaitText("#connection", "Live");
		click("#search");
		this.browser.type("order-1");
		awaitText("#matches", "order-1", "passivated");
		click("#matches [data-id='order-1']");
		awaitText("#process-requests", "Charge", "The payment provider is down");
		awaitText("#process .now", "Passivated");
		awaitText("#timeline", "Reserve", "Charge", "ConnectException");
		// The README shows this screenshot as docs/images/dashboard-timeline.png
		this.browser.takeScreenshot("order-delayed");
	}

	void pauseCharges() {
		click("#process-requests a[href*='task=charge']");
		click("button[aria-label='Pause charge']");
		awaitText("#tasks [data-task=charge]", "paused", "0 running");
		this.browser.takeScreenshot("task-paused");
	}

	void repairProvider() {
		this.browser.open(this.dashboard.address() + "/orders.html", "light");
		click("#provider.down button");
		awaitText("#provider", "is up");
	}

	/**
	 * Without the pause, a new order would be paid before it is passivated.
	 */
	void assertThatNewOrderWaits() {
		click("#place");
		awaitPassivation("order-2");
		awaitText("#summary", "2 charging");
		click("#orders a[href$='order-2']");
		awaitText("#process-requests", "paused");
	}

	void resumeCharges() {
		click("#process-requests a[href*='task=charge']");
		click("button[aria-label='Resume charge']");
		awaitText("button[aria-label='Pause charge']", "Pause");
	}

	void assertThatOrdersArePaid() {
		this.browser.open(this.shop.address() + "/orders.html", "light");
		awaitText("#summary", "9,998 items in stock", "2 paid");
		click("#orders a[href$='order-1']");
		awaitText("#process-result", "PAID");
		awaitText("#timeline", "Reserve", "Charge", "attempts");
		this.browser.takeScreenshot("timeline");
	}

	private void awaitPassivation(String id) {
		SampleCluster.await(TIMEOUT)
			.untilAsserted(() -> assertThat(this.dashboard.get("/actuator/processhub/default/inspect/" + id).body())
				.contains("\"status\":\"passivated\""));
	}

	/**
	 * Click an element once it is displayed, even if the page replaces it meanwhile.
	 */
	private void click(String selector) {
		SampleCluster.await(TIMEOUT).untilAsserted(() -> this.browser.find(selector).click());
	}

	private void awaitText(String selector, String... parts) {
		SampleCluster.await(TIMEOUT)
			.untilAsserted(() -> assertThat(this.browser.find(selector).getText().replace('\n', ' ')).contains(parts));
	}

}
