/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.postgresql.PostgreSQLContainer;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ActiveProfiles;

import io.processhub.ProcessHubOperations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for the application with the profile {@code postgres}, on a database in a
 * container.
 */
@Tag("container")
@SpringBootTest
@ActiveProfiles("postgres")
@Testcontainers(disabledWithoutDocker = true)
@DirtiesContext
class PostgresProfileTests {

	@Container
	@ServiceConnection
	static final PostgreSQLContainer postgres = new PostgreSQLContainer("postgres:15");

	@Test
	void stateIsCommittedBeforeTheReply(@Autowired ProcessHubOperations hub, @Autowired JdbcClient jdbc) {
		hub.client(Room.class, "room-7").enter("ann");
		String sql = "SELECT convert_from(STATE, 'UTF8') FROM PROCESSHUB_PROCESS WHERE PROCESS_ID = 'room-7'";
		assertThat(jdbc.sql(sql).query(String.class).single()).contains("ann");
	}

	@Test
	void durableMessageIsDelivered(@Autowired ProcessHubOperations hub) {
		Room first = hub.client(Room.class, "room-1");
		first.enter("ben");
		first.refer("ben", "room-2");
		await().untilAsserted(() -> assertThat(hub.client(Room.class, "room-2").guests()).containsExactly("ben"));
		assertThat(first.guests()).isEmpty();
	}

}
