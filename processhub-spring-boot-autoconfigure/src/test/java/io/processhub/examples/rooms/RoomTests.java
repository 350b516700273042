/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.rooms;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import io.processhub.ProcessHubOperations;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests of {@link Room}, which is there when somebody joins.
 */
@ProcessHubTest(verifySerialization = true)
class RoomTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ManualTime time;

	@Test
	void closesAfterTwoHours() {
		Room room = this.hub.client(Room.class, "room-7");
		assertThat(room.join("anna")).containsExactly("anna");

		this.time.advance(Duration.ofHours(2));

		assertThat(room.join("ben")).containsExactly("ben");
	}

	@Test
	void sleepsWhenNobodyComesAndClosesAfterTwoHours() {
		assertThat(join("anna")).containsExactly("anna");
		this.time.advance(Duration.ofMinutes(16));
		assertThat(this.hub.contains("room-7")).isFalse();
		assertThat(join("ben")).containsExactly("anna", "ben");
		this.time.advance(Duration.ofMinutes(121));
		assertThat(join("carl")).containsExactly("carl");
	}

	private List<String> join(String player) {
		return new RoomController(this.hub).join("7", player);
	}

}
