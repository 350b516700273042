/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.ComponentScan.Filter;
import org.springframework.context.annotation.FilterType;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;

import io.processhub.ProcessHubOperations;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Room} as a process of a hub.
 */
@Tag("integration")
@ProcessHubTest(properties = "sample.replay.enabled=false",
		excludeFilters = @Filter(type = FilterType.REGEX, pattern = ".*\\.orders\\..*"))
@EnableConfigurationProperties(SampleProperties.class)
@Import(LiveProcesses.class)
class RoomHubTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ManualTime time;

	@Test
	void guestsAreThereUntilTheyHaveWaitedTooLong() {
		RoomController rooms = new RoomController(this.hub);
		assertThat(rooms.enter(7, "ann")).containsExactly("ann");
		this.time.advance(Duration.ofMinutes(2));
		assertThat(this.hub.contains("room-7")).as("awake").isFalse();
		assertThat(rooms.enter(7, "ben")).isEqualTo(List.of("ann", "ben"));
		this.time.advance(Duration.ofMinutes(4));
		assertThat(rooms.guests(7)).containsExactly("ben");
	}

	@Test
	void referredGuestEntersOnceASeatIsFree() {
		RoomController rooms = new RoomController(this.hub);
		IntStream.range(0, RoomProcess.SEATS).forEach((seat) -> rooms.enter(2, "guest-" + seat));
		rooms.enter(1, "ann");
		assertThat(rooms.refer(1, "ann", 2).getStatusCode()).isEqualTo(HttpStatus.ACCEPTED);
		assertThat(rooms.refer(1, "ann", 2).getStatusCode()).isEqualTo(HttpStatus.NOT_FOUND);
		this.time.advance(Duration.ofSeconds(2));
		assertThat(rooms.guests(2)).doesNotContain("ann");
		rooms.refer(2, "guest-0", 1);
		this.time.advance(Duration.ofSeconds(10));
		assertThat(rooms.guests(1)).containsExactly("guest-0");
		assertThat(rooms.guests(2)).contains("ann");
	}

	@Test
	void roomThatNobodyHasEnteredIsNotMade() {
		assertThat(new RoomController(this.hub).guests(8)).isEmpty();
		assertThat(this.hub.contains("room-8")).isFalse();
	}

}
