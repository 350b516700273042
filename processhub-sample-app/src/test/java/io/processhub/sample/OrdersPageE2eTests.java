/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.http.HttpStatus;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the page of orders, and their requests and tasks in the dashboard, on two nodes.
 */
@Tag("browser")
@Tag("slow")
@Tag("extended")
class OrdersPageE2eTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	@RegisterExtension
	static final SampleCluster cluster = new SampleCluster("400m", "--processhub.node-name={name}",
			"--sample.replay.enabled=false")
		.withDatabase();

	@AutoClose
	private final Browser browser = Browser.start();

	@Test
	void ordersArePaidOrCompensatedAndAHangingChargeIsVisible() {
		cluster.ensureNodes(2);
		SampleNode other = cluster.node(1);
		other.post("/api/orders?items=0").expect(HttpStatus.BAD_REQUEST);
		other.post("/api/orders?card=STOLEN").expect(HttpStatus.BAD_REQUEST);
		for (String query : List.of("card=FLAKY&items=2", "card=DECLINED&items=4", "items=20000")) {
			other.post("/api/orders?" + query).expect(HttpStatus.ACCEPTED);
		}
		this.browser.open(cluster.node(0).address() + "/", "light");
		this.browser.find("a[href='orders.html']").click();
		awaitText("#summary", "in stock");
		this.browser.find("#place").click();
		awaitText("#summary", "9,997 items in stock", "1 declined", "2 paid", "1 sold out");
		this.browser.find("option[value=HANGING]").click();
		this.browser.find("#place").click();
		awaitText("#orders tr:first-child", "hanging", "charging");
		this.browser.takeScreenshot("orders");

		SampleCluster.await(TIMEOUT).untilAsserted(() -> this.browser.find("#orders a").click());
		awaitText("#process-requests", "Payments.Charge", "task charge", "timed out");
		this.browser.takeScreenshot("open-requests");
		String id = this.browser.find("#process-title").getText();
		assertThat(other.get("/actuator/processhub/default/requests/" + id).body())
			.contains("\"timeoutReported\":true");

		this.browser.open(other.address() + "/processhub#page=stored", "dark");
		awaitText("#stored", id);
		this.browser.find("#stored a[href$='" + id + "']").click();
		awaitText("#process-requests", "Payments.Charge");
		this.browser.takeScreenshot("stored-requests");

		this.browser.open(other.address() + "/processhub", "light");
		awaitText("#task-summary", "charge 1 0 0 0", "refund 0 0 0 0");
		this.browser.takeScreenshot("tasks");
		this.browser.find("nav [value=tasks]").click();
		awaitText("#tasks [data-task=charge]", id, "PaymentProvider.awaitResponse");
		this.browser.takeScreenshot("task-running");
		assertThat(this.browser.problems()).isEmpty();
	}

	private void awaitText(String selector, String... parts) {
		SampleCluster.await(TIMEOUT)
			.untilAsserted(() -> assertThat(this.browser.find(selector).getText()).contains(parts));
	}

}
