/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.durable;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;
import io.processhub.autoconfigure.threads.SystemHubScheduler;
import io.processhub.testing.transaction.DatabaseCluster;
import io.processhub.testing.transaction.TransactionSetup;
import io.processhub.time.HubScheduler;
import io.processhub.time.HubScheduler.Cancellable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for the due times on a node whose clock is a day ahead of the database.
 */
class DueTimeTests {

	private static final Duration DELAY = Duration.ofMinutes(10);

	private final ApplicationContextRunner runner = TransactionSetup.H2_JDBC.createDatabase()
		.application()
		.withBean(HubScheduler.class, FastClock::new)
		.withUserConfiguration(Journal.Script.class, Journal.Stored.class)
		.withPropertyValues("processhub.messages.retry.initial-delay=10m");

	@Test
	void remindersAndJitteredRetriesFollowTheClockOfTheDatabase() {
		this.runner.run((context) -> {
			Instant start = Instant.now();
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			List<Instant> due = new CopyOnWriteArrayList<>();
			context.getBean(Journal.Script.class).on("remind", (process) -> {
				process.remind("later", DELAY, "later");
				due.addAll(process.reminders().values());
			});
			hub.call("stored-1", "remind").join();
			context.getBean(Journal.Script.class).failOn("fail", 20);
			IntStream.range(0, 20).forEach((i) -> hub.send("stored-2", "fail", SendOptions.durable()));
			List<Instant> retries = await().atMost(DatabaseCluster.TIMEOUT)
				.until(() -> hub.messages(MessageQuery.of(MessageStatus.DELAYED)).join().items(),
						(found) -> found.size() == 20)
				.stream()
				.map((message) -> Objects.requireNonNull(message.dueAt()))
				.sorted()
				.toList();
			assertThat(Duration.between(retries.get(0), retries.get(19))).isGreaterThan(Duration.ofSeconds(30));
			due.addAll(retries);
			assertThat(due).hasSize(21)
				.allSatisfy((time) -> assertThat(time).isBetween(start.plus(Duration.ofMinutes(8)),
						Instant.now().plus(DELAY).plusSeconds(30)));
		});
	}

	static final class FastClock implements HubScheduler, AutoCloseable {

		private final SystemHubScheduler system = new SystemHubScheduler();

		@Override
		public long nanoTime() {
			return this.system.nanoTime();
		}

		@Override
		public long currentTimeMillis() {
			return this.system.currentTimeMillis() + Duration.ofDays(1).toMillis();
		}

		@Override
		public Cancellable schedule(Duration delay, Runnable task) {
			return this.system.schedule(delay, task);
		}

		@Override
		public void close() {
			this.system.close();
		}

	}

}
