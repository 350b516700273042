/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.time.Clock;
import java.time.Duration;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;

import io.processhub.ProcessHubOperations;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.cluster.ClusterName;
import io.processhub.context.ManagedProcessHubs;
import io.processhub.store.ProcessStore;
import io.processhub.store.jdbc.JdbcProcessStore;
import io.processhub.testing.TestTables;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for test contexts that use the same database one after another.
 */
class SharedDatabaseTests {

	private final EmbeddedDatabase database = TestTables.h2();

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ProcessStoreAutoConfiguration.class, ProcessHubAutoConfiguration.class,
				ProcessHubTestAutoConfiguration.class))
		.withPropertyValues("processhub-test.time=system")
		.withBean(ProcessStore.class, () -> new JdbcProcessStore(this.database, "PROCESSHUB_", Clock.systemUTC()))
		.withUserConfiguration(Tally.class);

	@AfterEach
	void shutdown() {
		this.database.shutdown();
	}

	@Test
	void callIsNotMistakenForARetryFromAnEarlierContext() {
		this.runner.run((context) -> assertThat(add(context, 1)).isEqualTo(1));
		this.runner.run((context) -> assertThat(add(context, 10)).isEqualTo(11));
	}

	@Test
	void callIsNotMistakenForARetryIfContextsShareAnInMemoryStore() {
		ProcessStore store = new InMemoryProcessStore();
		ApplicationContextRunner shared = this.runner.withBean("shared", ProcessStore.class, () -> store,
				(definition) -> definition.setPrimary(true));
		shared.run((context) -> add(context, 1));
		shared.run((context) -> assertThat(add(context, 10)).isEqualTo(11));
	}

	@Test
	void pausedContextStopsItsHubsAndResumesWithTheChangesOfAnother() {
		ApplicationContextRunner cached = this.runner.withPropertyValues(ClusterName.GENERATED_PROPERTY + "=test");
		cached.run((first) -> {
			add(first, 1);
			first.pause();
			assertThat(first.getBean(ManagedProcessHubs.class).isRunning()).isFalse();
			cached.run((second) -> add(second, 10));
			first.restart();
			assertThat(add(first, 100)).isEqualTo(111);
		});
	}

	@Test
	void pausedContextKeepsStateThatIsNotStored() {
		this.runner.withPropertyValues(ClusterName.GENERATED_PROPERTY + "=test")
			.withUserConfiguration(Unstored.class)
			.run((context) -> {
				ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
				hub.call("unstored-1", 1L, Long.class, Duration.ofSeconds(30)).join();
				context.pause();
				context.restart();
				assertThat(hub.call("unstored-1", 10L, Long.class, Duration.ofSeconds(30)).join()).isEqualTo(11);
			});
	}

	private static long add(ApplicationContext context, long amount) {
		return context.getBean(ProcessHubOperations.class)
			.call("tally-1", amount, Long.class, Duration.ofSeconds(30))
			.join();
	}

	@HubProcess(value = "unstored", onDemand = "unstored-*")
	static class Unstored {

		@ProcessState
		private long sum;

		@OnMessage
		long add(Long amount) {
			this.sum += amount;
			return this.sum;
		}

	}

	@HubProcess(value = "tally", onDemand = "tally-*", durable = Durability.STORE)
	static class Tally {

		@ProcessState
		private long sum;

		@OnMessage
		long add(Long amount) {
			this.sum += amount;
			return this.sum;
		}

	}

}
