/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.durable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;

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

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.Assert;

import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;
import io.processhub.autoconfigure.LoopbackCluster;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.durable.Journal.Script;
import io.processhub.process.ProcessContext;
import io.processhub.testing.transaction.EmbeddedSetups;
import io.processhub.testing.transaction.ExtendedSetups;
import io.processhub.testing.transaction.Ledger;
import io.processhub.testing.transaction.ServerSetups;
import io.processhub.testing.transaction.TestDatabase;
import io.processhub.testing.transaction.TransactionConfiguration;
import io.processhub.testing.transaction.TransactionSetup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/**
 * Durable messages in the transactions of an application with two nodes and a database.
 */
@Tag("integration")
class MessageTransactionTests {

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
	@SuppressWarnings("NullAway.Init")
	abstract static class Cases {

		@Parameter
		private TransactionSetup setup;

		private static final SendOptions DURABLE = SendOptions.durable();

		private final List<ConfigurableApplicationContext> nodes = new ArrayList<>();

		private ProcessHubOperations hub;

		private TransactionTemplate transaction;

		private JdbcTemplate jdbc;

		private String target;

		private TestDatabase database;

		@BeforeParameterizedClassInvocation
		void start() {
			LoopbackCluster cluster = new LoopbackCluster();
			this.database = this.setup.createDatabase();
			List<String> properties = List.of("spring.datasource.hikari.auto-commit=false",
					"processhub.messages.retry.initial-delay=10ms", "processhub.hubs.default.call-timeout=30s");
			for (int i = 0; i < 2; i++) {
				AnnotationConfigApplicationContext node = new AnnotationConfigApplicationContext();
				TestPropertyValues.of(properties)
					.and(this.database.properties())
					.and(cluster.properties(i))
					.applyTo(node);
				node.register(Application.class);
				node.refresh();
				this.nodes.add(node);
			}
			this.hub = this.nodes.get(0).getBean(ProcessHubOperations.class);
			this.transaction = this.nodes.get(0).getBean(TransactionTemplate.class);
			this.jdbc = this.nodes.get(0).getBean(JdbcTemplate.class);
		}

		@AfterParameterizedClassInvocation
		void stop() {
			this.nodes.forEach(ConfigurableApplicationContext::close);
			this.nodes.clear();
		}

		@BeforeEach
		void useAnotherProcess() {
			this.target = "stored-" + UUID.randomUUID();
		}

		@Test
		void rollbackTakesTheMessageBack() {
			CompletableFuture<Void> undone = this.transaction.execute((status) -> {
				status.setRollbackOnly();
				return send("undone");
			});
			CompletableFuture<Void> done = this.transaction.execute((status) -> {
				// Spring has no savepoints for Hibernate
				if (!this.setup.isJpa()) {
					Object savepoint = status.createSavepoint();
					send("nested");
					status.rollbackToSavepoint(savepoint);
				}
				CompletableFuture<Void> sent = send("done");
				assertThat(sent).isNotDone();
				return sent;
			});
			assertThatException().isThrownBy(undone::join).withMessageContaining("rolled back");
			done.join();
			assertHandled("done");
		}

		@Test
		void silentRollbackFailsTheCommitAndTheSender() {
			this.database.assumeSilentRollbacks();
			List<CompletableFuture<Void>> sent = new ArrayList<>();
			assertThatExceptionOfType(UnexpectedRollbackException.class)
				.isThrownBy(() -> this.transaction.executeWithoutResult((status) -> {
					sent.add(send("first"));
					sent.add(send("second"));
					this.database.rollBackSilently(this.jdbc);
				}));
			sent.forEach((each) -> assertThatException().isThrownBy(each::join).withMessageContaining("rolled back"));
			assertHandled();
			assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
		}

		@Test
		void silentRollbackAfterACheckpointFailsTheCall() {
			this.database.assumeSilentRollbacks();
			this.nodes.forEach((node) -> node.getBean(Script.class)
				.on("lose", (context) -> node.getBean(TransactionTemplate.class).executeWithoutResult((status) -> {
					context.checkpoint();
					this.database.rollBackSilently(node.getBean(JdbcTemplate.class));
				})));
			assertThatException().isThrownBy(this.hub.call(this.target, "lose")::join);
			assertHandled();
		}

		@Test
		void caughtErrorThatUndoesOnlyItsStatementCostsNeitherMessagesNorACheckpoint() {
			assumeFalse(this.setup.isPostgresql(), "Each error ends a transaction of PostgreSQL");
			this.transaction.execute((status) -> {
				CompletableFuture<Void> sent = send("first");
				catchError(this.jdbc);
				return sent;
			}).join();
			assertHandled("first");
			this.nodes.forEach((node) -> node.getBean(Script.class)
				.on("catch", (context) -> node.getBean(TransactionTemplate.class).executeWithoutResult((status) -> {
					context.checkpoint();
					catchError(node.getBean(JdbcTemplate.class));
				})));
			this.hub.call(this.target, "catch").join();
			assertHandled("first", "catch");
		}

		private static void catchError(JdbcTemplate jdbc) {
			assertThatException().isThrownBy(() -> jdbc.execute("DELETE FROM NO_SUCH_TABLE"));
		}

		@Test
		void keyThatIsThereLeavesTheTransactionIntact() {
			this.hub.send(this.target, "first", DURABLE.key(this.target)).join();
			this.transaction.executeWithoutResult((status) -> {
				this.hub.sender(Journal.class, this.target, DURABLE.key(this.target)).note("same");
				send("second");
			});
			assertHandled("first", "second");
		}

		@Test
		void lateCommitIsNotSkipped() {
			this.transaction.executeWithoutResult((status) -> {
				send("slow");
				CompletableFuture.supplyAsync(() -> send("quick").join()).join();
				assertHandled("quick");
			});
			assertHandled("quick", "slow");
		}

		@Test
		void messageFromAnAfterCommitCallbackIsCommitted() {
			this.transaction.executeWithoutResult((status) -> afterCommit(() -> send("late")));
			assertHandled("late");
		}

		@Test
		void whatCannotWorkIsRefused() {
			assertThatException().isThrownBy(() -> this.transaction.execute((status) -> send("waits").join()))
				.withMessageContaining("cannot wait for it");
			TransactionTemplate reading = new TransactionTemplate(this.transaction.getTransactionManager());
			reading.setReadOnly(true);
			assertThatIllegalStateException().isThrownBy(() -> reading.execute((status) -> send("reads")))
				.withMessageContaining("read-only");
			TransactionTemplate other = new TransactionTemplate(
					new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));
			assertThatIllegalStateException()
				.isThrownBy(() -> this.transaction.execute((outer) -> other.execute((inner) -> send("both"))))
				.withMessageContaining("primary DataSource");
			other.executeWithoutResult((status) -> {
				assertThatIllegalStateException().isThrownBy(() -> send("other"))
					.withMessageContaining("primary DataSource");
				// This binds a connection of the first, without a transaction
				this.jdbc.queryForList("SELECT * FROM LEDGER");
				assertThatIllegalStateException().isThrownBy(() -> send("other"))
					.withMessageContaining("primary DataSource");
			});
			assertHandled();
		}

		@Test
		void stateTablesAndMessagesOfAHandlerAreOneCommit() {
			AtomicInteger attempts = new AtomicInteger();
			CompletableFuture<Optional<String>> stateAtCommit = new CompletableFuture<>();
			this.nodes.forEach((node) -> node.getBean(Script.class).on("book", (context) -> {
				ProcessHubOperations own = node.getBean(ProcessHubOperations.class);
				int attempt = attempts.incrementAndGet();
				node.getBean(Ledger.class).add(context.id(), "attempt " + attempt);
				own.send(this.target, "within " + attempt, DURABLE);
				Assert.state(attempt != 1, "With an exception");
				if (attempt == 2) {
					TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
				}
				afterCommit(() -> stateAtCommit.complete(own.storedState(context.id()).join()));
			}));
			this.hub.sender(Journal.class, "stored-booking", DURABLE).book("book");
			assertThat(stateAtCommit).succeedsWithin(Duration.ofSeconds(60))
				.isEqualTo(Optional.of("{\"entries\":[\"book\"]}"));
			assertHandled("within 3");
			assertThat(this.database.ledger("stored-booking")).containsExactly("attempt 3");
			assertThat(this.hub.client(Journal.class, "stored-booking").entries()).containsExactly("book");
		}

		@Test
		void messageOfALateListenerIsCommittedWithTheState() {
			CompletableFuture<Optional<String>> stateAtCommit = new CompletableFuture<>();
			on("listen", (own, context) -> {
				TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

					@Override
					public void beforeCommit(boolean readOnly) {
						own.send(Cases.this.target, "heard", DURABLE);
					}

				});
				afterCommit(() -> stateAtCommit.complete(own.storedState(context.id()).join()));
			});
			this.hub.client(Journal.class, "stored-listening").book("listen");
			assertThat(stateAtCommit).isCompletedWithValue(Optional.of("{\"entries\":[\"listen\"]}"));
			assertHandled("heard");
		}

		@ParameterizedTest
		@ValueSource(booleans = { false, true })
		void transactionWithinAHandlerDoesNotCountItsMessage(boolean inAnother) {
			AtomicInteger attempts = new AtomicInteger();
			this.nodes.forEach((node) -> node.getBean(Script.class).on("audit", (context) -> {
				if (inAnother) {
					context.checkpoint();
				}
				TransactionTemplate inner = new TransactionTemplate(node.getBean(PlatformTransactionManager.class));
				inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
				inner.executeWithoutResult((status) -> node.getBean(ProcessHubOperations.class)
					.send(this.target, "audited", DURABLE.key(this.target)));
				Assert.state(attempts.incrementAndGet() > 1, "After the inner commit");
			}));
			Journal sender = this.hub.sender(Journal.class, this.target + "-sender", DURABLE);
			Consumer<String> method = inAnother ? sender::book : sender::note;
			method.accept("audit");
			await().atMost(Duration.ofSeconds(60)).until(() -> attempts.get() == 2);
			assertThat(this.hub.client(Journal.class, this.target + "-sender").entries()).containsExactly("audit");
			assertHandled("audited");
		}

		@Test
		void handlersWithAndWithoutTransactionsSendInOrder() {
			AtomicInteger count = new AtomicInteger();
			on("next", (own, context) -> own.send(this.target, "" + count.getAndIncrement(), DURABLE));
			Journal sender = this.hub.sender(Journal.class, "stored-mixed", DURABLE);
			this.transaction.executeWithoutResult((status) -> IntStream.range(0, 10).forEach((i) -> {
				sender.note("next");
				sender.note("next");
				sender.book("next");
			}));
			await().atMost(Duration.ofSeconds(60))
				.until(() -> this.hub.client(Journal.class, "stored-mixed").entries().size() == 30);
			assertHandled(IntStream.range(0, 30).mapToObj(String::valueOf).toArray(String[]::new));
		}

		@Test
		void messageWhoseProcessIsStoppedBeforeItsCommitHasHadAnAttempt() {
			on("stop", (own, context) -> {
				own.stop(context.id());
				await().until(() -> own.storedState(context.id()).join().isEmpty());
			});
			this.hub.client(Journal.class, this.target).note("first");
			send("stop").join();
			List<String> errors = await().atMost(Duration.ofSeconds(60))
				.until(() -> this.jdbc.queryForList(
						"SELECT LAST_ERROR FROM PROCESSHUB_MESSAGE WHERE FAILED_ATTEMPTS > 0 AND PROCESS_ID = ?",
						String.class, this.target), (found) -> !found.isEmpty());
			this.nodes.forEach((node) -> node.getBean(Script.class).forget("stop"));
			assertThat(errors.get(0)).contains("ProcessContext.stop");
		}

		@Test
		void messageComesAgainIfWhatItsHandlerHasSentIsLost() {
			this.transaction.executeWithoutResult((status) -> this.jdbc
				.execute("ALTER TABLE PROCESSHUB_MESSAGE ADD CHECK (PROCESS_ID <> 'refused')"));
			AtomicInteger attempts = new AtomicInteger();
			on("pass",
					(own, context) -> own
						.send((attempts.incrementAndGet() == 1) ? "refused" : this.target, "passed", DURABLE)
						.exceptionally((ignored) -> null)
						.join());
			this.hub.send("copied-1", "pass", DURABLE);
			await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> assertHandled("passed"));
		}

		@Test
		void failingMessagesCostNoCall() {
			this.nodes.forEach((node) -> node.getBean(Script.class).failOn("flaky", 30));
			List<CompletableFuture<?>> calls = new ArrayList<>();
			for (int i = 0; i < 30; i++) {
				send("flaky").join();
				IntStream.range(0, 20).forEach((call) -> calls.add(this.hub.call(this.target, "call")));
			}
			calls.forEach(CompletableFuture::join);
			await().atMost(Duration.ofSeconds(60))
				.untilAsserted(
						() -> assertThat(this.hub.client(Journal.class, this.target).entries().size()).isEqualTo(630));
		}

		@Test
		void movesNeitherLoseNorRepeatNorReorder() {
			List<String> sent = IntStream.range(0, 1000).mapToObj(String::valueOf).toList();
			this.hub.client(Journal.class, this.target).entries();
			for (int round = 0; round < 5; round++) {
				sent.subList(200 * round, 200 * round + 200)
					.stream()
					.map(this::send)
					.toList()
					.forEach(CompletableFuture::join);
				this.hub.move(this.target, this.hub.nodes().get(round % 2)).join();
			}
			assertHandled(sent.toArray(String[]::new));
		}

		private void on(String entry, BiConsumer<ProcessHubOperations, ProcessContext> action) {
			this.nodes.forEach((node) -> node.getBean(Script.class)
				.on(entry, (context) -> action.accept(node.getBean(ProcessHubOperations.class), context)));
		}

		private static void afterCommit(Runnable action) {
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				@Override
				public void afterCommit() {
					action.run();
				}

			});
		}

		private CompletableFuture<Void> send(String entry) {
			return this.hub.send(this.target, entry, DURABLE);
		}

		private void assertHandled(String... entries) {
			MessageQuery waiting = MessageQuery.of(MessageStatus.WAITING).withProcessId(this.target);
			await().atMost(Duration.ofSeconds(60)).until(() -> this.hub.messages(waiting).join().items().isEmpty());
			assertThat(this.hub.client(Journal.class, this.target).entries()).containsExactly(entries);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ ProcessStoreAutoConfiguration.class, ProcessHubAutoConfiguration.class })
	@Import({ TransactionConfiguration.class, Script.class, Journal.Stored.class, Journal.Copied.class })
	static class Application {

	}

}
