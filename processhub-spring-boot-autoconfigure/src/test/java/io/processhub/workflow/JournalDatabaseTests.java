/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import javax.sql.DataSource;

import io.micrometer.observation.ObservationRegistry;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import io.processhub.JournalEntry;
import io.processhub.JournalEntry.Kind;
import io.processhub.JournalEntry.Outcome;
import io.processhub.JournalQuery;
import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.autoconfigure.ProcessHubObservationAutoConfiguration;
import io.processhub.integration.TestTracer;
import io.processhub.testing.transaction.DatabaseCluster;
import io.processhub.testing.transaction.DatabaseRelay;
import io.processhub.testing.transaction.DatabaseRelay.Moment;
import io.processhub.testing.transaction.EmbeddedSetups;
import io.processhub.testing.transaction.Ledger;
import io.processhub.testing.transaction.ServerSetups;
import io.processhub.testing.transaction.TransactionSetup;
import io.processhub.workflow.Clerk.Read;
import io.processhub.workflow.Clerk.Work;
import io.processhub.workflow.Jobs.Booking;
import io.processhub.workflow.Jobs.Job;

import static io.processhub.workflow.Steps.throwing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

/**
 * Tests that a journal agrees with transactions, and has the ids of real traces.
 */
@Tag("integration")
class JournalDatabaseTests {

	@Nested
	@EmbeddedSetups
	class Embedded extends Cases {

	}

	@Nested
	@ServerSetups
	@Tag("extended")
	class OnServers extends Cases {

		@ParameterizedTest
		@EnumSource
		void commitWhoseConnectionIsCutIsRecordedOnce(Moment moment) {
			String id = "booked-" + moment;
			this.steps.once("cut", (run) -> this.cluster.relay()
				.cut(this.cluster.bean(JdbcTemplate.class), DatabaseRelay::isCommit, moment));
			int before = this.steps.runs("cut").size();
			this.hub.send(id, new Work("cut"), SendOptions.durable()).join();
			await().atMost(DatabaseCluster.TIMEOUT)
				.until(() -> entries(id).stream().anyMatch((entry) -> entry.outcome() == Outcome.SUCCEEDED));
			assertThat(this.hub.<List<String>>call(id, new Read()).join()).containsExactly("cut");
			assertThat(entries(id)).filteredOn((entry) -> entry.kind() == Kind.MESSAGE)
				.hasSizeLessThanOrEqualTo(this.steps.runs("cut").size() - before)
				.filteredOn((entry) -> entry.outcome() == Outcome.SUCCEEDED)
				.hasSize(1);
		}

	}

	@Timeout(120)
	@TestInstance(TestInstance.Lifecycle.PER_CLASS)
	@SuppressWarnings("NullAway.Init")
	abstract static class Cases {

		final Steps steps = new Steps();

		DatabaseCluster cluster;

		ProcessHubOperations hub;

		private TestTracer tracer;

		@Parameter
		private TransactionSetup setup;

		@BeforeParameterizedClassInvocation
		void start() throws IOException {
			this.tracer = new TestTracer();
			this.cluster = new DatabaseCluster(this.setup, 1, (node) -> {
				node.registerBean(Steps.class, () -> this.steps);
				node.registerBean(ObservationRegistry.class, this.tracer::registry);
				node.register(WorkflowDatabaseTests.Application.class, Observed.class, Booked.class, Projected.class);
			}, "test.backoff=10ms", "processhub.observations.enabled=true",
					// The first round of checkpoints saves each process again. That write
					// could meet the lock that a test holds for a projection
					"processhub.hubs.default.durability.checkpoint-interval=1h",
					"processhub.store.jdbc.initialize-schema=always");
			this.hub = this.cluster.bean(ProcessHubOperations.class);
		}

		@AfterParameterizedClassInvocation
		void stop() throws IOException {
			this.tracer.close();
			if (this.cluster != null) {
				this.cluster.close();
			}
		}

		@Test
		void rollbackAtTheCommitLeavesOnlyTheFailure() {
			this.steps.on("invalid", (run) -> {
				run.context().request(new Job("never"));
				run.context().checkpoint();
				this.cluster.bean(Ledger.class).addInvalid("invalid");
			});
			assertThatException().isThrownBy(this.hub.call("booked-invalid", new Work("invalid"))::join);
			assertThat(entries("booked-invalid")).extracting(JournalEntry::outcome)
				.containsExactly(Outcome.ROLLED_BACK);
			assertThat(this.hub.<List<String>>call("booked-invalid", new Read()).join()).isEmpty();
		}

		@Test
		void transactionThatCommitsDespiteAnExceptionHasItsEntries() {
			List<JournalEntry> atCommit = new CopyOnWriteArrayList<>();
			this.steps.on("checked", (run) -> {
				run.context().request("absent", new Work("a"));
				this.hub.send("absent", "b", SendOptions.durable());
				TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

					@Override
					public void afterCommit() {
						atCommit.addAll(entries("booked-checked"));
					}

				});
				throw new IOException();
			});
			assertThatException().isThrownBy(this.hub.call("booked-checked", new Work("checked"))::join);
			assertThat(entries("booked-checked")).isEqualTo(atCommit)
				.map(JournalTests::toLine)
				.containsExactly("CALL Clerk.Work FAILED IOException", "REQUEST Clerk.Work SUCCEEDED");
		}

		@Test
		void workflowHasTheTraceOfItsCallerAndAReminderItsOwn() {
			this.steps.on("traced", (run) -> run.context().request(new Booking("flaky")));
			this.steps.once("flaky", throwing(new IllegalStateException()));
			this.steps.once("reply flaky", (run) -> {
				this.steps.on("reply flaky", (retry) -> retry.context().remind("next", Duration.ofMillis(1), "next"));
				this.cluster.bean(Ledger.class).addInvalid("traced");
			});
			String trace = this.tracer.trace(() -> this.hub.call("booked-traced", new Work("traced")).join()).traceId();
			await().atMost(DatabaseCluster.TIMEOUT)
				.untilAsserted(
						() -> assertThat(entries("booked-traced")).map((entry) -> entry.kind() + " " + entry.outcome())
							.containsExactly("CALL SUCCEEDED", "REQUEST SUCCEEDED", "ATTEMPT FAILED",
									"REPLY ROLLED_BACK", "ATTEMPT SUCCEEDED", "REPLY SUCCEEDED", "REMINDER SUCCEEDED"));
			List<JournalEntry> entries = entries("booked-traced");
			assertThat(entries.subList(0, 6)).allMatch((entry) -> trace.equals(entry.traceId()));
			assertThat(entries.get(6).traceId()).hasSameSizeAs(trace).isNotEqualTo(trace);
		}

		@Test
		void projectionThatMeetsALockIsRecordedOnce() throws SQLException {
			this.hub.call("projected-1", "first").join();
			CompletableFuture<Boolean> retried = new CompletableFuture<>();
			this.cluster.bean(ConfigurableTransactionManager.class).addListener(new TransactionExecutionListener() {

				@Override
				public void beforeRollback(TransactionExecution transaction) {
					retried.complete(true);
				}

			});
			try (Connection other = this.cluster.bean(DataSource.class).getConnection()) {
				other.setAutoCommit(false);
				String hubId = this.cluster.database()
					.jdbc()
					.queryForObject("SELECT HUB_ID FROM PROCESSHUB_PROCESS WHERE PROCESS_ID = 'projected-1'",
							String.class);
				other.createStatement()
					.execute(
							"SELECT 1 FROM PROCESSHUB_PROCESS WHERE HUB_ID = '%s' AND PROCESS_ID = 'projected-1' FOR UPDATE"
								.formatted(hubId));
				// Only a commit with a key retries instead of waiting for the lock
				CompletableFuture<?> call = this.hub.reference("projected-1")
					.withIdempotencyKey("key")
					.call("second", String.class);
				assertThat(retried).succeedsWithin(Duration.ofSeconds(25));
				other.rollback();
				call.join();
			}
			assertThat(entries("projected-1")).hasSameSizeAs(this.cluster.database().ledger("projected-1")).hasSize(2);
		}

		List<JournalEntry> entries(String id) {
			return this.hub.journal(JournalQuery.of(id).oldestFirst()).join().items();
		}

	}

	@HubProcess(value = "booked", onDemand = "booked-*", durable = Durability.STORE, journal = "30d", atomic = false)
	static class Booked extends Clerk.Atomic {

	}

	@HubProcess(value = "projected", onDemand = "projected-*", durable = Durability.STORE, journal = "30d")
	static class Projected extends Clerk.Listed {

	}

	@ImportAutoConfiguration(ProcessHubObservationAutoConfiguration.class)
	static class Observed {

	}

}
