/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

import org.springframework.http.HttpStatus;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the dashboard's pages of stored processes and durable messages, in a browser.
 */
@Tag("browser")
@Tag("slow")
class DashboardStoreE2eTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	@RegisterExtension
	static final SampleCluster cluster = new SampleCluster("512m", "--sample.replay.enabled=false",
			"--processhub.dashboard.read-only=false", "--processhub.show-states=true",
			"--processhub.messages.retry.max-attempts=3", "--processhub.messages.retry.initial-delay=1ms")
		.withDatabase();

	@AutoClose
	private final Browser browser = Browser.start();

	@Test
	void guestsWhoFoundNoSeatAreDroppedOrLetInLater() {
		cluster.ensureNodes(1);
		SampleNode node = cluster.node(0);
		IntStream.range(0, RoomProcess.SEATS).forEach((seat) -> node.post("/api/rooms/2/guests?name=" + seat));
		for (String name : List.of("ann", "%3Cb%3Eben,%22")) {
			node.post("/api/rooms/1/guests?name=" + name);
			node.post("/api/rooms/1/guests/refer?to=2&name=" + name).expect(HttpStatus.ACCEPTED);
		}
		awaitAttempts("failed", 2);
		awaitAttempts("retried", 4);
		SampleCluster.await(TIMEOUT)
			.untilAsserted(() -> assertThat(node.get("/actuator/processhub/default/messages").body())
				.containsPattern("FAILED.*FAILED"));
		this.browser.openOnPhone(node.address() + "/processhub/#page=messages");
		awaitCount("#messages tbody tr", 2);
		this.browser.takeScreenshot("messages-phone");
		this.browser.open(node.address() + "/processhub#page=messages", "dark");
		awaitCount("#messages tbody tr", 2);
		assertThat(this.browser.find("#messages .error").getText()).contains("All 10 seats are taken");
		this.browser.takeScreenshot("messages");

		this.browser.confirm("#messages .drop");
		awaitCount("#messages tbody tr", 1);
		node.post("/api/rooms/2/guests/refer?to=1&name=0");
		this.browser.find("#messages .repeat").click();
		awaitCount("#messages tbody tr", 0);
		awaitAttempts("handled", 2);

		node.post("/api/devices?count=50&prefix=twin").expect(HttpStatus.CREATED);
		findTheGuestAmongTheStored();
		this.browser.find("nav [value=cluster]").click();
		awaitCount(".node canvas", 1);
		SampleCluster.await(TIMEOUT).until(() -> this.browser.find(".node canvas").getSize().getWidth() > 1000);
		this.browser.takeScreenshot("back-to-nodes");
		assertThat(this.browser.problems()).isEmpty();
	}

	private void findTheGuestAmongTheStored() {
		this.browser.find("nav [value=stored]").click();
		awaitCount("#stored tbody tr", 50);
		this.browser.takeScreenshot("stored");
		this.browser.find("#stored .next").click();
		awaitCount("#stored tbody tr", 2);
		this.browser.find("#stored .previous").click();
		awaitCount("#stored tbody tr", 50);
		this.browser.find("#stored [name=prefix]").sendKeys("room-2", Keys.ENTER);
		awaitCount("#stored tbody tr", 1);
		this.browser.find("#stored tbody a").click();
		awaitCount("#process-state pre", 1);
		SampleCluster.await(TIMEOUT)
			.untilAsserted(() -> assertThat(this.browser.find("#process-state pre").getText())
				.contains("\n    \"<b>ben,\\\"\"\n")
				.doesNotContain("ann"));
		this.browser.takeScreenshot("state");
	}

	private static void awaitAttempts(String outcome, int count) {
		SampleCluster.await(TIMEOUT)
			.untilAsserted(() -> assertThat(
					cluster.node(0).get("/actuator/metrics/processhub.durable.messages?tag=outcome:" + outcome).body())
				.contains("\"value\":" + count + ".0"));
	}

	private void awaitCount(String selector, int count) {
		SampleCluster.await(TIMEOUT).untilAsserted(() -> assertThat(this.browser.count(selector)).isEqualTo(count));
	}

}
