/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;
import io.processhub.process.ProcessContext;
import io.processhub.testing.transaction.DatabaseCluster;
import io.processhub.testing.transaction.TransactionSetup;
import io.processhub.workflow.Clerk.Read;
import io.processhub.workflow.Jobs.Job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests the round trips of workflows on PostgreSQL, where a commit also reads the
 * messages of its recipients.
 */
@Tag("database")
@Tag("slow")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WorkflowRoundTripTests {

	private final Steps steps = new Steps();

	private DatabaseCluster cluster;

	private ProcessHubOperations hub;

	private int number;

	@BeforeAll
	void start() throws IOException {
		this.cluster = new DatabaseCluster(TransactionSetup.POSTGRESQL_JDBC, 1, (node) -> {
			node.registerBean(Steps.class, () -> this.steps);
			node.register(WorkflowDatabaseTests.Application.class);
		});
		this.hub = this.cluster.bean(ProcessHubOperations.class);
	}

	@AfterAll
	void stop() throws IOException {
		if (this.cluster != null) {
			this.cluster.close();
		}
	}

	@BeforeEach
	void clear() {
		this.steps.clear();
	}

	@Test
	void eachStepTakesTwoRoundTrips() {
		assertRoundTrips((context, job) -> context.request(job));
	}

	@Test
	void timeoutsAddNoRoundTrips() {
		assertRoundTrips((context, job) -> context.request(job, Duration.ofHours(1)));
	}

	private void assertRoundTrips(BiConsumer<ProcessContext, Job> request) {
		Map.of("begin", "a", "reply a", "b", "reply b", "c")
			.forEach((step, next) -> this.steps.on(step, (run) -> request.accept(run.context(), new Job(next))));
		// The start of the queue and other periodic queries add round trips to some
		// workflows
		await().atMost(DatabaseCluster.TIMEOUT).pollInterval(Duration.ofMillis(1)).untilAsserted(() -> {
			String id = "stored-" + this.number++;
			this.hub.call(id, "create").join();
			List<String> requests = this.cluster.relay().requestsDuring(() -> run(id));
			assertThat(count(requests, "(INSERT INTO|UPDATE|DELETE FROM) \\S*PROCESSHUB_(MESSAGE|PROCESS)"))
				.isEqualTo(1 + 3 * 2);
			// A sweep of the poller causes one more read
			long polls = count(requests, "DUE_AT (BETWEEN|<=)") + 2 * count(requests, "SELECT PROCESS_ID, ID FROM");
			assertThat(count(requests, "PROCESSHUB_MESSAGE") - polls).isLessThanOrEqualTo(1 + 3 * 2);
			assertThat(log(id)).containsExactly("create", "begin", "reply a", "reply b", "reply c");
		});
	}

	@Test
	void replyDoesNotOvertakeAMessageWhoseNotificationIsLost() {
		this.hub.send("stored-order", "older", SendOptions.durable().after(Duration.ofDays(1))).join();
		this.steps.on("begin", (run) -> run.context().request(new Job("a")));
		this.steps.on("a",
				(run) -> this.cluster.database()
					.jdbc()
					.update("UPDATE PROCESSHUB_MESSAGE SET PHASE = 0, DUE_AT = NULL WHERE PHASE = 1"));
		run("stored-order");
		assertThat(log("stored-order")).containsExactly("begin", "older", "reply a");
	}

	@Test
	void concurrentWorkflowsRunEachStepOnce() {
		List<String> ids = IntStream.range(0, 100).mapToObj((i) -> "stored-concurrent-" + i).toList();
		this.steps.on("begin", (run) -> run.context().request(new Job("a")));
		this.steps.on("reply a", (run) -> run.context().request(new Job("b")));
		run(ids.toArray(String[]::new));
		assertThat(List.of("a", "reply a", "b", "reply b"))
			.allSatisfy((step) -> assertThat(this.steps.runs(step)).hasSameSizeAs(ids));
	}

	private void run(String... ids) {
		Stream.of(ids).map((id) -> this.hub.call(id, "begin")).toList().forEach(CompletableFuture::join);
		await().atMost(DatabaseCluster.TIMEOUT)
			.pollInterval(Duration.ofMillis(20))
			.until(() -> this.cluster.database().jdbc().queryForList("SELECT ID FROM PROCESSHUB_MESSAGE"),
					List::isEmpty);
	}

	private List<String> log(String id) {
		return this.hub.<List<String>>call(id, new Read()).join();
	}

	private static long count(List<String> requests, String regex) {
		return requests.stream().filter(Pattern.compile(regex).asPredicate()).count();
	}

}
