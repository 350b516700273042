/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;

import io.processhub.CallTimeoutException;
import io.processhub.ProcessHubOperations;
import io.processhub.process.ProcessContext;
import io.processhub.process.RequestOptions;
import io.processhub.testing.transaction.DatabaseCluster;
import io.processhub.testing.transaction.ExtendedSetups;
import io.processhub.testing.transaction.Ledger;
import io.processhub.testing.transaction.ServerSetups;
import io.processhub.testing.transaction.TransactionSetup;
import io.processhub.workflow.Clerk.Read;
import io.processhub.workflow.Clerk.Receipt;
import io.processhub.workflow.Clerk.Work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

/**
 * Tests results and child workflows on two nodes, with real databases and transaction
 * managers.
 */
@Tag("integration")
class ResultDatabaseTests {

	@Nested
	@ServerSetups
	class OnServers extends Cases {

	}

	@Nested
	@ExtendedSetups
	class Extended extends Cases {

	}

	@Timeout(120)
	@TestInstance(TestInstance.Lifecycle.PER_CLASS)
	abstract static class Cases {

		private final Steps steps = new Steps();

		@Parameter
		private TransactionSetup setup;

		private DatabaseCluster cluster;

		private ProcessHubOperations second;

		@BeforeParameterizedClassInvocation
		void start() throws IOException {
			this.cluster = new DatabaseCluster(this.setup, 2, (node) -> {
				node.registerBean(Steps.class, () -> this.steps);
				node.register(WorkflowDatabaseTests.Application.class);
			}, "test.backoff=10ms");
			this.second = this.cluster.node(1).getBean(ProcessHubOperations.class);
			this.steps.on("complete", (run) -> run.context().complete(new Receipt("done")));
			this.steps.on("reply done", (run) -> run.context().complete(new Receipt("replied")));
			this.steps.on("unknown a", (run) -> run.context().complete(new Receipt("failed")));
		}

		@AfterParameterizedClassInvocation
		void stop() throws IOException {
			if (this.cluster != null) {
				this.cluster.close();
			}
		}

		@Test
		void rolledBackResultReachesNeitherCallerNorParent() {
			CompletableFuture<Receipt> parent = startChild("atomic-rollback");
			CompletableFuture<Receipt> child = result("atomic-rollback");
			CompletableFuture<Throwable> duringTransaction = new CompletableFuture<>();
			this.steps.on("invalid", (run) -> {
				run.context().complete(new Receipt("uncommitted"));
				run.context().checkpoint();
				duringTransaction.complete(catchThrowable(
						this.second.reference("atomic-rollback").result(Receipt.class, Duration.ZERO)::join));
				this.cluster.bean(Ledger.class).addInvalid("rollback");
			});
			assertThat(this.second.call("atomic-rollback", new Work("invalid"))).failsWithin(DatabaseCluster.TIMEOUT);
			assertThat(duringTransaction.join()).hasCauseInstanceOf(CallTimeoutException.class);
			this.second.call("atomic-rollback", new Work("complete")).join();
			assertResult(child, "done");
			assertResult(parent, "replied");
		}

		@Test
		void deletionEndsTheWaitsOnAnotherNode() {
			CompletableFuture<Receipt> parent = startChild("stored-deleted");
			this.cluster.bean(ProcessHubOperations.class).stop("stored-deleted").join();
			assertResult(parent, "failed");
		}

		@Test
		void cancellationEndsARequestThatWaitsForTheResult() {
			CompletableFuture<Receipt> parent = startChild("stored-cancelled");
			this.steps.on("aborted a", (run) -> run.context().complete(new Receipt("cancelled")));
			this.steps.on("cancel", (run) -> run.context().cancelRequest("child"));
			this.second.call("stored-parent-of-stored-cancelled", "cancel").join();
			assertResult(parent, "cancelled");
		}

		@Test
		void waitsThatRaceWithTheirResultsAllEnd() {
			this.steps.on("begin", (run) -> request(run.context(), run.context().id() + "-child"));
			List<CompletableFuture<Receipt>> results = new ArrayList<>();
			for (int i = 0; i < 50; i++) {
				String id = "stored-race-" + i;
				this.second.call(id, "begin").thenRun(() -> this.second.send(id + "-child", "complete"));
				results.add(result(id));
			}
			results.forEach((result) -> assertResult(result, "replied"));
		}

		/**
		 * Start a child on the first node, whose first attempt rolls back.
		 * @return the result of its parent
		 */
		private CompletableFuture<Receipt> startChild(String child) {
			this.second.call(child, new Read()).join();
			this.cluster.move(child, 0);
			this.steps.once("a", (run) -> this.cluster.bean(Ledger.class).addInvalid(child));
			this.steps.once("ask", (run) -> request(run.context(), child));
			this.second.call("stored-parent-of-" + child, "ask").join();
			await().atMost(DatabaseCluster.TIMEOUT)
				.until(() -> column("SELECT RECIPIENT FROM PROCESSHUB_REQUEST WHERE STATUS = 'AWAITING_RESULT'"),
						List.of(child)::equals);
			return result("stored-parent-of-" + child);
		}

		private void request(ProcessContext parent, String child) {
			parent.request(child, new Work("a"), RequestOptions.named("child").untilComplete());
		}

		private CompletableFuture<Receipt> result(String id) {
			return this.second.reference(id).result(Receipt.class, Duration.ofHours(1));
		}

		private void assertResult(CompletableFuture<Receipt> result, String expected) {
			assertThat(result).succeedsWithin(DatabaseCluster.TIMEOUT).isEqualTo(new Receipt(expected));
		}

		@AfterEach
		void noMessageOrRequestIsLeft() {
			await().atMost(DatabaseCluster.TIMEOUT)
				.until(() -> column(
						"SELECT PROCESS_ID FROM PROCESSHUB_MESSAGE WHERE PHASE < 3 UNION ALL SELECT RECIPIENT FROM PROCESSHUB_REQUEST"),
						List::isEmpty);
		}

		private List<String> column(String query) {
			return this.cluster.database().jdbc().queryForList(query, String.class);
		}

	}

}
