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
 * Tests for rooms that sleep while all nodes are killed.
 */
@Tag("slow")
class RoomE2eTests {

	private static final String GUESTS = "/api/rooms/7/guests";

	@RegisterExtension
	static final SampleCluster cluster = new SampleCluster("512m", "--sample.replay.enabled=false",
			"--sample.room.idle=1s", "--processhub.show-states=true")
		.withDatabase();

	@Test
	@Tag("extended")
	void roomWakesWithItsGuestsAndRemindsThem() {
		cluster.ensureNodes(2);
		assertThat(cluster.node(0).post(GUESTS + "?name=ann").body()).isEqualTo("[\"ann\"]");
		assertThat(cluster.node(1).post(GUESTS + "?name=ben").body()).isEqualTo("[\"ann\",\"ben\"]");
		awaitPassivation();
		cluster.startAnew("--sample.room.patience=10s");

		cluster.ensureNodes(2);
		assertThat(cluster.node(1).post(GUESTS + "?name=carl").body()).isEqualTo("[\"ann\",\"ben\",\"carl\"]");
		awaitPassivation();
		assertThat(storedState()).contains("carl");
		// Reading the row does not activate the room, so only the reminder can
		SampleCluster.await(Duration.ofSeconds(60))
			.untilAsserted(() -> assertThat(storedState()).contains("ben").doesNotContain("carl"));
		assertThat(cluster.node(0).get(GUESTS).body()).isEqualTo("[\"ann\",\"ben\"]");
	}

	@Test
	void fullRoomIsAConflictOnEachNode() {
		cluster.ensureNodes(2);
		String guests = "/api/rooms/8/guests?name=";
		for (int i = 0; i < RoomProcess.SEATS; i++) {
			assertThat(cluster.node(i % 2).post(guests + i).status()).isEqualTo(200);
		}
		assertThat(cluster.nodes()).allSatisfy((node) -> {
			SampleClient.Reply refused = node.post(guests + "late");
			assertThat(refused.status()).isEqualTo(409);
			assertThat(refused.body()).contains("All 10 seats are taken");
		});
	}

	private static String storedState() {
		return cluster.node(0).get("/actuator/processhub/default/stored/room-7").expect(HttpStatus.OK).body();
	}

	private static void awaitPassivation() {
		SampleCluster.await(Duration.ofSeconds(60))
			.untilAsserted(
					() -> assertThat(cluster.node(0).get("/actuator/processhub/default/processes?prefix=room").body())
						.contains("\"total\":0,"));
	}

}
