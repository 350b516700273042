/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.time.Clock;
import java.util.concurrent.CompletionException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.Assert;

import io.processhub.ProcessHubOperations;
import io.processhub.annotation.Durability;
import io.processhub.annotation.FormerNames;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.process.EarlierState;
import io.processhub.process.StateUpgrade;
import io.processhub.store.ProcessStore;
import io.processhub.store.jdbc.JdbcProcessStore;
import io.processhub.test.ProcessHubTestAutoConfiguration;
import io.processhub.test.ProcessHubTester;
import io.processhub.test.TestHubNode;
import io.processhub.testing.TestTables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for releases of an application that use one database in turn.
 */
class UnknownFieldsTests {

	private final EmbeddedDatabase database = TestTables.h2();

	@BeforeEach
	void saveWithTheNewRelease() {
		assertThat(add(NewCounter.class)).isEqualTo("{\"count\":1,\"calls\":1}");
	}

	@AfterEach
	void shutdown() {
		this.database.shutdown();
	}

	@Test
	void newAndRenamedFieldsSurviveARollbackAMoveAndAFailoverInTheOldRelease() {
		release(OldCounter.class, Transactions.class).run((context) -> {
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> hub.call("counter", -5).join())
				.withMessageContaining("negative");
			hub.call("counter", 10).join();
			TestHubNode second = context.getBean(ProcessHubTester.class).startNode("second");
			hub.move("counter", "second").join();
			hub.call("counter", 10).join();
			second.kill();
			hub.call("counter", 10).join();
		});
		assertThat(add(NewCounter.class)).isEqualTo("{\"count\":32,\"calls\":2}");
	}

	@Test
	void droppedFieldIsDeleted() {
		assertThat(add(DroppingCounter.class)).isEqualTo("{\"count\":2}");
	}

	@Test
	void classWithoutFieldsDropsOnlyTheListedOnes() {
		assertThat(add(EmptyCounter.class)).isEqualTo("{\"calls\":1}");
	}

	@Test
	void higherVersionKeepsUnknownFields() {
		assertThat(add(VersionedCounter.class)).isEqualTo("{\"count\":2,\"calls\":1}");
	}

	@Test
	void upgradeReplacesUnknownFields() {
		assertThat(add(VersionedCounter.class, Upgrade.class)).isEqualTo("{\"count\":1}");
	}

	private String add(Class<?>... beans) {
		StringBuilder state = new StringBuilder();
		release(beans).run((context) -> {
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			hub.call("counter", 1).join();
			state.append(hub.storedState("counter").join().orElseThrow().strip());
		});
		return state.toString();
	}

	private ApplicationContextRunner release(Class<?>... beans) {
		return new ApplicationContextRunner().withUserConfiguration(beans)
			.withBean(JdbcTransactionManager.class, () -> new JdbcTransactionManager(this.database))
			.withBean(ProcessStore.class, () -> new JdbcProcessStore(this.database, "PROCESSHUB_", Clock.systemUTC()))
			.withPropertyValues("processhub-test.time=system", "processhub.hubs.default.call-timeout=30s")
			.withConfiguration(AutoConfigurations.of(ProcessHubTestAutoConfiguration.class,
					ProcessStoreAutoConfiguration.class, ProcessHubAutoConfiguration.class));
	}

	@HubProcess(value = "counter", onDemand = "counter", durable = Durability.STORE)
	static class OldCounter {

		@ProcessState
		private int count;

		@OnMessage
		@Transactional
		void add(Integer amount) {
			this.count += amount;
			Assert.state(this.count >= 0, "The count is negative");
		}

	}

	@HubProcess(value = "counter", onDemand = "counter", durable = Durability.STORE)
	static class NewCounter {

		@ProcessState
		@FormerNames("count")
		private int total;

		@ProcessState
		private int calls;

		@OnMessage
		void add(Integer amount) {
			this.total += amount;
			this.calls++;
		}

	}

	@HubProcess(value = "counter", onDemand = "counter", durable = Durability.STORE, droppedFields = "calls")
	static class DroppingCounter extends OldCounter {

	}

	@HubProcess(value = "counter", onDemand = "counter", durable = Durability.STORE, stateVersion = 2)
	static class VersionedCounter extends OldCounter {

	}

	@HubProcess(value = "counter", onDemand = "counter", durable = Durability.STORE, droppedFields = "count")
	static class EmptyCounter {

		@OnMessage
		void add(Integer amount) {
		}

	}

	static class Upgrade implements StateUpgrade<VersionedCounter> {

		@Override
		public VersionedCounter upgrade(EarlierState stored) {
			return new VersionedCounter();
		}

	}

	@EnableTransactionManagement
	static class Transactions {

	}

}
