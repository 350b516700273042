/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.time.Duration;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.http.HttpStatus;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the dashboard's page of dead letters in a browser, on two nodes.
 */
@Tag("browser")
@Tag("slow")
@Tag("extended")
class DashboardDeadLettersE2eTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	@RegisterExtension
	static final SampleCluster cluster = new SampleCluster("400m", "--sample.replay.enabled=false",
			"--processhub.dashboard.read-only=false", "--processhub.messages.retry.max-attempts=1")
		.withDatabase();

	@AutoClose
	private final Browser browser = Browser.start();

	@Test
	void filteredGroupIsDroppedAndTheRemainingGroupIsRepeated() {
		cluster.ensureNodes(2);
		referToFullRoom(2, 3);
		referToFullRoom(3, 2);
		awaitDeadLetters(5);

		this.browser.open(cluster.node(1).address() + "/processhub#page=letters&process=room-2", "light");
		awaitText("#letters .groups", "All * seats are taken");
		this.browser.find("#letters .groups .drop").click();
		awaitText("#letters dialog", "Drop 3 dead letters?");
		this.browser.takeScreenshot("dead-letters-confirmation");
		this.browser.find("#letters dialog .confirm").click();
		awaitText("#letters .operations", "Completed: 3 of 3 dropped.");
		awaitDeadLetters(2);

		cluster.node(0).post("/api/rooms/3/guests/refer?to=1&name=0").expect(HttpStatus.ACCEPTED);
		this.browser.open(cluster.node(0).address() + "/processhub#page=letters", "light");
		awaitText("#letters .examples", "room-3");
		this.browser.find("#letters .groups .repeat").click();
		this.browser.find("#letters dialog .confirm").click();
		awaitText("#letters .operations", "Completed: 2 of 2 repeated.");
		// Only one seat has become free
		awaitDeadLetters(1);
		assertThat(this.browser.problems()).isEmpty();
	}

	private static void referToFullRoom(int room, int guests) {
		SampleNode node = cluster.node(0);
		IntStream.range(0, RoomProcess.SEATS)
			.forEach((seat) -> node.post("/api/rooms/" + room + "/guests?name=" + seat));
		for (int guest = 0; guest < guests; guest++) {
			node.post("/api/rooms/1/guests?name=guest" + guest);
			node.post("/api/rooms/1/guests/refer?to=" + room + "&name=guest" + guest).expect(HttpStatus.ACCEPTED);
		}
	}

	private static void awaitDeadLetters(int count) {
		SampleCluster.await(TIMEOUT)
			.untilAsserted(() -> assertThat(cluster.node(0).get("/actuator/processhub/default/dead-letters").body())
				.contains("\"count\":" + count + ","));
	}

	private void awaitText(String selector, String text) {
		SampleCluster.await(TIMEOUT)
			.untilAsserted(() -> assertThat(this.browser.find(selector).getText()).contains(text));
	}

}
