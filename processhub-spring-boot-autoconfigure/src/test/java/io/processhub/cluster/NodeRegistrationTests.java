/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.processhub.cluster.NodeTable.Node;
import io.processhub.cluster.NodeTable.Row;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link NodeRegistration}.
 */
class NodeRegistrationTests {

	private final AtomicLong seconds = new AtomicLong();

	private final InMemoryNodeTable table = new InMemoryNodeTable(() -> Instant.ofEpochSecond(this.seconds.get()));

	private final NodeRegistration registration = new NodeRegistration(this.table, 10,
			() -> TimeUnit.SECONDS.toNanos(this.seconds.get()));

	@BeforeEach
	void register() {
		add("member");
		add("other");
		this.registration.setJoined(true);
		this.registration.register("local", "127.0.0.1:1", "5.5.0", "member"::equals);
	}

	@AfterEach
	void close() {
		this.registration.close();
	}

	@Test
	void closeRemovesTheRowAndFailsLaterReads() {
		this.registration.close();
		assertThat(names(this.table.list())).containsOnly("member", "other");
		assertThat(this.registration.refresh()).isCompletedExceptionally();
	}

	@Test
	void afterAllRowsAreDeletedNodeRegistersAgainAndKeepsMembersInCache() {
		this.table.list().forEach((row) -> this.table.remove(row.node().id()));
		runFor(3);
		assertThat(names(this.table.list())).containsOnly("local");
		assertThat(names(this.registration.rows())).containsOnly("local", "member");
	}

	@Test
	void staleRowIsRemovedUnlessItsNodeIsMember() {
		runFor(33);
		assertThat(names(this.table.list())).containsOnly("local", "member");
	}

	@Test
	void outageKeepsCacheAndDoesNotCountTowardsRemoval() {
		this.table.setAvailable(false);
		assertThatExceptionOfType(CompletionException.class).isThrownBy(this.registration.refresh()::join);
		assertThat(this.registration.rows()).hasSize(3);
		this.seconds.addAndGet(300);
		this.table.setAvailable(true);
		runFor(27);
		assertThat(names(this.table.list())).contains("other");
		runFor(9);
		assertThat(names(this.table.list())).doesNotContain("other");
	}

	@Test
	void afterPauseWithoutFailureAllRowsMayBeRunning() {
		this.seconds.addAndGet(300);
		runFor(6);
		assertThat(this.table.list()).hasSize(3).allMatch(this.registration.snapshot()::mayBeRunning);
	}

	private void runFor(int time) {
		for (int passed = 0; passed < time; passed += 3) {
			this.seconds.addAndGet(3);
			this.registration.refresh().join();
		}
	}

	private void add(String name) {
		this.table.register(new Node(name, name, List.of("127.0.0.1:2"), 10, "5.5.0", null, true));
	}

	private static List<String> names(List<Row> rows) {
		return rows.stream().map((row) -> row.node().name()).toList();
	}

}
