/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;

import io.processhub.MessageInfo;
import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.SendOptions;
import io.processhub.StartOptions;
import io.processhub.StopOptions;
import io.processhub.StoredQuery;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.process.RequestOptions;
import io.processhub.process.StateProjection;
import io.processhub.process.TaskContext;
import io.processhub.testing.transaction.DatabaseCluster;
import io.processhub.testing.transaction.DatabaseRelay;
import io.processhub.testing.transaction.EmbeddedSetups;
import io.processhub.testing.transaction.ExtendedSetups;
import io.processhub.testing.transaction.Ledger;
import io.processhub.testing.transaction.ServerSetups;
import io.processhub.testing.transaction.TransactionConfiguration;
import io.processhub.testing.transaction.TransactionSetup;
import io.processhub.workflow.Clerk.Declined;
import io.processhub.workflow.Clerk.Reactive;
import io.processhub.workflow.Clerk.Read;
import io.processhub.workflow.Clerk.Work;
import io.processhub.workflow.Jobs.Booking;
import io.processhub.workflow.Jobs.Job;
import io.processhub.workflow.Steps.Run;

import static io.processhub.workflow.Steps.throwing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests requests, tasks and projections on two nodes, with real databases and transaction
 * managers.
 */
@Tag("integration")
class WorkflowDatabaseTests {

	@Nested
	@EmbeddedSetups
	class Embedded extends Cases {

	}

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

		private static final AtomicInteger NUMBER = new AtomicInteger();

		private final Steps steps = new Steps();

		@Parameter
		private TransactionSetup setup;

		private DatabaseCluster cluster;

		private ProcessHubOperations hub;

		private String name;

		@BeforeParameterizedClassInvocation
		void start() throws IOException {
			this.cluster = new DatabaseCluster(this.setup, 2, (node) -> {
				node.registerBean(Steps.class, () -> this.steps);
				node.register(Application.class);
			}, "test.backoff=10ms", "test.shutdown-timeout=1s", "test.idle=1s");
			this.hub = this.cluster.bean(ProcessHubOperations.class);
		}

		@AfterParameterizedClassInvocation
		void stop() throws IOException {
			if (this.cluster != null) {
				this.cluster.close();
			}
		}

		@BeforeEach
		void nextName() {
			this.name = "n" + NUMBER.incrementAndGet();
		}

		@ParameterizedTest
		@ValueSource(strings = { "task", "handler", "reactive" })
		void oneCommitHasTheTablesAndTheReply(String recipient) {
			CompletableFuture<List<String>> atCommit = new CompletableFuture<>();
			CountDownLatch observed = new CountDownLatch(1);
			this.steps.on("reply " + this.name, (run) -> observed.await());
			this.steps.on(this.name, (run) -> {
				write("attempt " + run.attempt());
				if (run.attempt() == 1) {
					this.cluster.bean(Ledger.class).addInvalid(this.name);
				}
				TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

					@Override
					public void afterCommit() {
						atCommit.complete(messageNames());
						observed.countDown();
					}
				});
			});
			request(recipient);
			assertOutcome("reply");
			assertThat(atCommit.join()).singleElement().asString().endsWith("(reply)");
			assertThat(ledger(this.name)).containsExactly("attempt 2");
		}

		@ParameterizedTest
		@ValueSource(strings = { "task", "handler", "reactive" })
		void terminalExceptionRollsBackAndIsReported(String recipient) {
			this.steps.on(this.name, (run) -> {
				write("a");
				throw new Declined();
			});
			request(recipient);
			assertOutcome("declined");
			assertThat(ledger(this.name)).isEmpty();
		}

		@ParameterizedTest
		@ValueSource(strings = { "handler", "future" })
		void checkedExceptionThatCommitsIsReported(String recipient) {
			failFirstAttempt(new IOException());
			request(recipient);
			assertOutcome("failed 1 times");
			assertThat(ledger(this.name)).containsExactly("attempt 1");
			assertThat(log("atomic-to-" + this.name)).containsExactly(this.name);
		}

		@ParameterizedTest
		@ValueSource(booleans = { false, true })
		void cancellationThatRacesWithRepliesReportsEveryStepThatRan(boolean tasks) throws Exception {
			String recipient = tasks ? "task" : "atomic-to-" + this.name;
			startOnFirstNode(tasks ? queueOf(new Jobs.Job("")) : ProcessSpec.of(recipient, "atomic"));
			String requester = "atomic-" + this.name;
			log(requester);
			this.cluster.move(requester, 1);
			List<String> names = IntStream.range(0, 40).mapToObj((i) -> this.name + "-" + i).toList();
			CountDownLatch racing = new CountDownLatch(5);
			CompletableFuture<Void> committed = new CompletableFuture<>();
			names.subList(0, 20).forEach((step) -> this.steps.on(step, (run) -> racing.countDown()));
			// At most three of these steps can begin before the commit, because they keep
			// their places until then
			List<String> blocking = names.subList(20, 40);
			blocking.forEach((step) -> this.steps.on(step, (run) -> committed.join()));
			inHandler(requester, (run) -> names.forEach((step) -> RequestCancellationTests.request(run.context(),
					recipient, step, RequestOptions.named("step"))));
			inHandler(requester, (run) -> {
				racing.await();
				run.context().cancelRequest("step");
			});
			committed.complete(null);
			awaitMessages();
			assertThat(blocking).filteredOn((step) -> !this.steps.runs(step).isEmpty())
				.hasSizeLessThanOrEqualTo(tasks ? 3 : 1);
			List<String> log = log(requester);
			for (String step : names) {
				assertThat(log).filteredOn((entry) -> entry.endsWith(step))
					.singleElement()
					.isIn("aborted " + step, (this.steps.runs(step).isEmpty() ? "prevented " : "reply ") + step);
			}
			assertThat(log).contains("prevented " + names.get(39));
		}

		@Test
		void cancellationIsRolledBackWithItsTransaction() {
			String requester = "atomic-" + this.name;
			inHandler(requester,
					(run) -> run.context().request(this.name, new Work(this.name), RequestOptions.named("step")));
			assertThatThrownBy(() -> inHandler(requester, (run) -> {
				run.context().cancelRequest("step");
				run.context().checkpoint();
				throw new Declined();
			})).hasMessageContaining("Declined");
			this.hub.start(ProcessSpec.of(this.name, "stored")).join().orThrow();
			assertOutcome("reply");
		}

		@Test
		void deletionOfAProjectedRequesterCancelsItsRequest() {
			inHandler("listed-" + this.name,
					(run) -> run.context()
						.request(this.name, new Work(this.name),
								RequestOptions.named("step").timeout(Duration.ofDays(1)).cancelOnTimeout()));
			this.hub.stop("listed-" + this.name).join().orThrow();
			awaitMessages();
		}

		private void inHandler(String id, Steps.Step step) {
			this.steps.once("ask", step);
			this.hub.call(id, new Work("ask")).join();
		}

		@Test
		void committedRequestOfAStoppedRequesterIsNotADeadLetter() {
			CountDownLatch stopped = new CountDownLatch(1);
			this.steps.on(this.name, (run) -> {
				stopped.await();
				throw new IOException();
			});
			request("handler");
			this.hub.stop("atomic-" + this.name).join().orThrow();
			stopped.countDown();
			awaitMessages();
			assertThat(log("atomic-to-" + this.name)).containsExactly(this.name);
		}

		@ParameterizedTest
		@ValueSource(strings = { "overloaded task", "final task", "recursive task" })
		void innerTransactionWithTheNameOfATaskDoesNotCompleteTheTask(String recipient) {
			AtomicInteger items = new AtomicInteger();
			this.steps.on("item " + this.name, (run) -> write("item " + items.incrementAndGet()));
			request(recipient);
			assertOutcome("reply");
			assertThat(ledger(this.name)).containsExactly("item 1", "item 2");
		}

		@ParameterizedTest
		@ValueSource(booleans = { false, true })
		void checkedExceptionOfATaskRollsBack(boolean asFuture) {
			failFirstAttempt(new IOException());
			submitOnFirstNode(asFuture ? new Jobs.FutureBooking(this.name) : new Booking(this.name));
			assertThat(ledger(this.name)).containsExactly("attempt 2");
		}

		@Test
		void taskCommitsAfterAnExceptionThatItsRulesExempt() {
			failFirstAttempt(new Jobs.Audited());
			submitOnFirstNode(new Booking(this.name));
			assertThat(ledger(this.name)).containsExactly("attempt 1", "attempt 2");
		}

		@Test
		void directCallOfATaskMethodKeepsTheRollbackRulesOfSpring() {
			failFirstAttempt(new IOException());
			TaskContext task = mock(TaskContext.class);
			given(task.attempt()).willReturn(1);
			assertThatIOException().isThrownBy(() -> this.cluster.bean(Jobs.class).book(new Booking(this.name), task));
			assertThat(ledger(this.name)).containsExactly("attempt 1");
		}

		@Test
		void taskThatCatchesAnSqlErrorFailsWithTheCauseAndTheRemedy() {
			assumeTrue(this.setup.isPostgresql(), "Only PostgreSQL aborts a transaction after any SQL error");
			this.steps.on(this.name,
					(run) -> assertThatThrownBy(() -> this.cluster.bean(JdbcTemplate.class).execute("SELECT 1 / 0")));
			startOnFirstNode(queueOf(new Booking(this.name)));
			this.hub.submit(new Booking(this.name)).join();
			MessageInfo failed = await().atMost(DatabaseCluster.TIMEOUT)
				.until(() -> this.hub.messages(MessageQuery.of(MessageStatus.FAILED)).join().items(),
						(items) -> !items.isEmpty())
				.get(0);
			this.hub.dropMessage(failed.id()).join();
			assertThat(failed.error()).contains("has caught", "division by zero", "Let the exception")
				.doesNotContain("PROCESSHUB_MESSAGE");
		}

		private void failFirstAttempt(Exception exception) {
			this.steps.on(this.name, (run) -> {
				write("attempt " + run.attempt());
				if (run.attempt() == 1) {
					throw exception;
				}
			});
		}

		private static ProcessSpec queueOf(Object task) {
			String type = "processhub.task:" + ClassUtils.getShortName(task.getClass());
			return ProcessSpec.of(type + ":", type);
		}

		private void submitOnFirstNode(Object task) {
			startOnFirstNode(queueOf(task));
			this.hub.submit(task).join();
			awaitMessages();
		}

		private void startOnFirstNode(ProcessSpec spec) {
			this.hub.start(List.of(spec), StartOptions.defaults().withCheckExisting(false)).join();
			this.cluster.move(spec.id(), 0);
		}

		@Test
		void deletionInterruptsARunningTaskAndRollsBack() throws InterruptedException {
			CountDownLatch begun = new CountDownLatch(1);
			CompletableFuture<Integer> completion = new CompletableFuture<>();
			this.steps.on(this.name, (run) -> {
				write("a");
				TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

					@Override
					public void afterCompletion(int status) {
						completion.complete(status);
					}
				});
				begun.countDown();
				assertThatExceptionOfType(InterruptedException.class).isThrownBy(new CountDownLatch(1)::await);
			});
			startOnFirstNode(queueOf(new Booking(this.name)));
			this.hub.submit(new Booking(this.name));
			begun.await();
			this.hub.dropMessage(this.hub.messages(MessageQuery.of(MessageStatus.WAITING)).join().items().get(0).id())
				.join();
			assertThat(completion).succeedsWithin(DatabaseCluster.TIMEOUT)
				.isEqualTo(TransactionSynchronization.STATUS_ROLLED_BACK);
			assertThat(ledger(this.name)).isEmpty();
		}

		@Test
		void rollbackOnlyRetriesTheTaskAndTheReply() {
			Stream.of(this.name, "reply " + this.name)
				.forEach((step) -> this.steps.once(step,
						(run) -> TransactionAspectSupport.currentTransactionStatus().setRollbackOnly()));
			request("task");
			assertOutcome("reply");
			assertThat(this.steps.runs(this.name)).hasSize(2);
			assertThat(this.steps.runs("reply " + this.name)).hasSize(2);
		}

		@ParameterizedTest
		@ValueSource(strings = { "task", "handler" })
		void lostReplyToTheCommitHasOneOutcome(String recipient) {
			assumeFalse(this.setup.isEmbedded(), "An embedded database has no connection that could be cut");
			CompletableFuture<CompletableFuture<String>> cut = new CompletableFuture<>();
			this.steps.once(this.name, (run) -> {
				write("a");
				cut.complete(this.cluster.relay()
					.cut(this.cluster.bean(JdbcTemplate.class), DatabaseRelay::isCommit, DatabaseRelay.Moment.AFTER));
			});
			request(recipient);
			assertOutcome("reply");
			assertThat(cut.join()).isCompleted();
			assertThat(this.steps.runs(this.name)).hasSize(1);
			assertThat(ledger(this.name)).containsExactly("a");
		}

		@Test
		void refusedReplyIsAnUnknownOutcomeAndTheTaskDoesNotRunAgain() {
			whileConstrained("NAME <> 'Jobs.Job (reply)'", () -> {
				this.steps.once("ask", (run) -> run.context().request(new Job(this.name)));
				this.hub.call("atomic-" + this.name, new Work("ask")).join();
				IntStream.range(0, 10).forEach((i) -> this.hub.submit(new Job("other " + this.name)).join());
				assertOutcome("unknown");
			});
			assertThat(this.steps.runs(this.name)).hasSize(1);
		}

		@ParameterizedTest
		@ValueSource(strings = { "task", "handler" })
		void refusedFailureLeavesTheRequestAsADeadLetter(String recipient) {
			this.steps.once(this.name, throwing(new Declined()));
			MessageQuery failed = MessageQuery.of(MessageStatus.FAILED);
			whileConstrained("PROCESS_ID <> 'atomic-" + this.name + "'", () -> {
				request(recipient);
				await().atMost(DatabaseCluster.TIMEOUT)
					.until(() -> !this.hub.messages(failed).join().items().isEmpty());
			});
			MessageInfo deadLetter = this.hub.messages(failed).join().items().get(0);
			assertThat(deadLetter.error()).contains("Declined");
			this.hub.repeatMessage(deadLetter.id()).join();
			assertOutcome("reply");
		}

		private void whileConstrained(String condition, Runnable action) {
			JdbcTemplate jdbc = this.cluster.database().jdbc();
			jdbc.execute("ALTER TABLE PROCESSHUB_MESSAGE ADD CONSTRAINT NO_REPLY CHECK (" + condition + ")");
			try {
				action.run();
			}
			finally {
				jdbc.execute("ALTER TABLE PROCESSHUB_MESSAGE DROP CONSTRAINT NO_REPLY");
			}
		}

		@Test
		void taskThatWasRemovedMeanwhileCannotCommit() {
			CompletableFuture<Integer> status = new CompletableFuture<>();
			this.steps.on(this.name, (run) -> {
				this.hub
					.dropMessage(this.hub.messages(MessageQuery.of(MessageStatus.WAITING)).join().items().get(0).id())
					.join();
				write("a");
				TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

					@Override
					public void afterCompletion(int completion) {
						status.complete(completion);
					}
				});
			});
			request("task");
			assertOutcome("unknown");
			assertThat(status.join()).isEqualTo(TransactionSynchronization.STATUS_ROLLED_BACK);
			assertThat(ledger(this.name)).isEmpty();
		}

		@Test
		void submissionAndCancellationJoinTheTransaction() {
			TransactionTemplate transactions = this.cluster.bean(TransactionTemplate.class);
			this.hub.send("stored-" + this.name, "a", SendOptions.durable().after(Duration.ofDays(1)).key(this.name))
				.join();
			for (boolean rollback : List.of(true, false)) {
				assertThat(messageNames()).containsExactly("String");
				transactions.executeWithoutResult((status) -> {
					assertThat(this.hub.cancelMessage(this.name).join()).isTrue();
					this.hub.submit(new Job(this.name));
					if (rollback) {
						status.setRollbackOnly();
					}
				});
			}
			awaitMessages();
			assertThat(this.steps.runs(this.name)).hasSize(1);
		}

		@Test
		void largeTasksRunConcurrentlyAndContinueDuringAMove() throws InterruptedException {
			String large = this.name + "x".repeat(20_000);
			CountDownLatch full = new CountDownLatch(3);
			AtomicInteger running = new AtomicInteger();
			AtomicInteger peak = new AtomicInteger();
			CountDownLatch moved = new CountDownLatch(1);
			this.steps.on(large, (run) -> {
				peak.accumulateAndGet(running.incrementAndGet(), Math::max);
				try {
					full.countDown();
					moved.await();
				}
				catch (InterruptedException ex) {
					Thread.currentThread().interrupt();
				}
				finally {
					running.decrementAndGet();
				}
			});
			IntStream.range(0, 5).forEach((i) -> this.hub.submit(new Job(large, this.name)).join());
			full.await();
			String queue = "processhub.task:Jobs.Job:" + this.name;
			await().until(() -> this.hub.contains(queue));
			this.cluster.move(queue, this.hub.lookup(queue).orElseThrow().node().equals(this.hub.localNode()) ? 1 : 0);
			moved.countDown();
			awaitMessages();
			assertThat(peak).hasValue(3);
			assertThat(this.steps.runs(large)).hasSize(5).extracting(Run::attempt).containsOnly(1);
		}

		@ParameterizedTest
		@ValueSource(booleans = { false, true })
		void uniqueIndexOfTheProjectionRollsTheStateBack(boolean transactional) {
			String id = "listed-" + this.name;
			Function<String, Object> message = transactional ? Reactive::new : Work::new;
			this.hub.call(id, message.apply("a")).join();
			assertThatExceptionOfType(CompletionException.class)
				.isThrownBy(() -> this.hub.call(id, message.apply("a")).join());
			this.hub.call(id, message.apply("b")).join();
			assertThat(ledger(id)).containsExactly("a", "b").isEqualTo(log(id));
			this.cluster.database().jdbc().update("DELETE FROM LEDGER WHERE ACCOUNT = ?", id);
			this.hub.reproject("listed").join();
			assertThat(ledger(id)).containsExactly("a", "b");
		}

		@ParameterizedTest
		@ValueSource(booleans = { false, true })
		void checkedExceptionOfTheProjectionRollsTheStateBack(boolean transactional) {
			String id = "listed-" + this.name;
			Function<String, Object> message = transactional ? Reactive::new : Work::new;
			this.steps.once("update " + id, throwing(new IOException()));
			assertThatExceptionOfType(CompletionException.class)
				.isThrownBy(() -> this.hub.call(id, message.apply("a")).join());
			this.hub.call(id, message.apply("b")).join();
			assertThat(ledger(id)).containsExactly("b").isEqualTo(log(id));
		}

		@ParameterizedTest
		@ValueSource(booleans = { false, true })
		void postgresqlLimitsHowLongASilentNodeLocksAProcess(boolean transactional) {
			assumeTrue(this.setup.isPostgresql(), "Only PostgreSQL has this setting");
			// A process whose id is not started on demand is never passivated
			String id = "resident-" + this.name;
			startOnFirstNode(ProcessSpec.of(id, "listed"));
			List<String> timeouts = new CopyOnWriteArrayList<>();
			Steps.Step readTimeout = (run) -> timeouts.add(this.cluster.bean(JdbcTemplate.class)
				.queryForObject("SHOW idle_in_transaction_session_timeout", String.class));
			Stream.of(this.name, "update " + id).forEach((step) -> this.steps.on(step, readTimeout));
			this.hub.call(id, transactional ? new Reactive(this.name) : new Work(this.name)).join();
			this.steps.run(this.name);
			assertThat(timeouts).as("in the handler, while the row is locked, and afterwards")
				.containsExactly("0", "20s", "0");
		}

		@ParameterizedTest
		@ValueSource(booleans = { false, true })
		void failingRemovalKeepsTheStateAndTheProjection(boolean checked) {
			String id = "listed-" + this.name;
			this.hub.call(id, "a").join();
			await().atMost(DatabaseCluster.TIMEOUT)
				.until(() -> !this.hub.contains(id)
						&& !this.hub.stored(StoredQuery.all().withIdPrefix(id).withAsleep(true))
							.join()
							.items()
							.isEmpty());
			this.steps.once("remove " + id, throwing(checked ? new IOException() : new Declined()));
			assertThat(this.hub.stop(id).join().errors()).singleElement().asString().contains("projection");
			assertThat(ledger(id)).containsExactly("a").isEqualTo(log(id));
		}

		@Test
		void erasureLeavesOnlyATombstone() {
			String id = "listed-" + this.name;
			this.hub.send(id, "a", SendOptions.durable().key(this.name)).join();
			awaitMessages();
			this.hub.send(id, "b", SendOptions.durable().after(Duration.ofDays(1))).join();
			this.hub.stop(List.of(id), StopOptions.defaults().withErase(true)).join().orThrow();
			JdbcTemplate jdbc = this.cluster.database().jdbc();
			assertThat(jdbc.queryForList("SELECT ID FROM PROCESSHUB_MESSAGE WHERE PROCESS_ID = ?", id)).isEmpty();
			assertThat(jdbc.queryForList(
					"SELECT PHASE FROM PROCESSHUB_PROCESS WHERE PROCESS_ID = ? AND STATE IS NULL AND BOOK IS NULL AND OCTET_LENGTH(SPEC) = 0",
					Integer.class, id))
				.containsExactly(2);
			assertThat(ledger(id)).isEmpty();
		}

		@Test
		void passivatedProcessExpires() {
			String id = "brief-" + this.name;
			this.hub.call(id, "a").join();
			await().atMost(DatabaseCluster.TIMEOUT).until(() -> this.hub.storedState(id).join().isEmpty());
		}

		/**
		 * Make a request from the second node to the first one, whose beans the steps
		 * use.
		 */
		private void request(String recipient) {
			Object request = switch (recipient) {
				case "task" -> new Booking(this.name);
				case "overloaded task" -> new Jobs.Batch(this.name);
				case "final task" -> new Jobs.FinalBatch(this.name);
				case "recursive task" -> new Jobs.Tree(this.name, true);
				case "reactive" -> new Reactive(this.name);
				case "future" -> new Clerk.FutureWork(this.name);
				default -> new Work(this.name);
			};
			boolean task = recipient.endsWith("task");
			ProcessSpec spec = task ? queueOf(request) : ProcessSpec.of("atomic-to-" + this.name, "atomic");
			startOnFirstNode(spec);
			log("atomic-" + this.name);
			this.cluster.move("atomic-" + this.name, 1);
			this.steps.once("ask", task ? (run) -> run.context().request(request)
					: (run) -> run.context().request(spec.id(), request));
			this.hub.call("atomic-" + this.name, new Work("ask")).join();
		}

		private void assertOutcome(String outcome) {
			awaitMessages();
			assertThat(log("atomic-" + this.name)).containsExactly("ask", outcome + " " + this.name);
		}

		private void write(String entry) {
			this.cluster.bean(Ledger.class).add(this.name, entry);
		}

		private List<String> ledger(String account) {
			return this.cluster.database().ledger(account);
		}

		private List<String> log(String id) {
			return this.hub.<List<String>>call(id, new Read()).join();
		}

		private List<String> messageNames() {
			return this.cluster.database()
				.jdbc()
				.queryForList("SELECT NAME FROM PROCESSHUB_MESSAGE WHERE PHASE < 3", String.class);
		}

		private void awaitMessages() {
			await().atMost(DatabaseCluster.TIMEOUT).untilAsserted(() -> assertThat(messageNames()).isEmpty());
		}

	}

	/**
	 * Projects the log of a process to the ledger, in which each entry must be unique.
	 */
	record LedgerRows(Ledger ledger, JdbcTemplate jdbc, Steps steps) implements StateProjection<Clerk.Listed> {

		@Override
		public void update(String id, Clerk.Listed process) {
			this.jdbc.update("DELETE FROM LEDGER WHERE ACCOUNT = ?", id);
			process.log.forEach((entry) -> this.ledger.add(id, entry));
			this.steps.run("update " + id);
		}

		@Override
		public void remove(String id) {
			this.jdbc.update("DELETE FROM LEDGER WHERE ACCOUNT = ?", id);
			this.steps.run("remove " + id);
		}
	}

	@HubProcess(value = "brief", onDemand = "brief-*", durable = Durability.STORE, idle = "1s", expireAfter = "1s")
	static class Brief extends Clerk {

	}

	@Configuration(proxyBeanMethods = false)
	@AutoConfigurationPackage
	@ImportAutoConfiguration({ ProcessStoreAutoConfiguration.class, ProcessHubAutoConfiguration.class })
	@Import({ TransactionConfiguration.class, Clerk.Stored.class, Clerk.Atomic.class, Clerk.Listed.class, Brief.class,
			Jobs.class, LedgerRows.class })
	static class Application {

	}

}
