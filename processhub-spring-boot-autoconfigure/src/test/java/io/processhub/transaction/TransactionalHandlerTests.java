/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.transaction;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.core.Ordered;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import io.processhub.SendOptions;
import io.processhub.testing.transaction.DatabaseRelay;
import io.processhub.testing.transaction.DatabaseRelay.Moment;
import io.processhub.testing.transaction.EmbeddedSetups;
import io.processhub.testing.transaction.ExtendedSetups;
import io.processhub.testing.transaction.ServerSetups;
import io.processhub.testing.transaction.TransactionSetup;
import io.processhub.transaction.Account.Audit;
import io.processhub.transaction.Account.Book;
import io.processhub.transaction.Account.BookLater;
import io.processhub.transaction.Account.BookWithReceipt;
import io.processhub.transaction.Account.Note;
import io.processhub.transaction.Account.NoteIfOn;
import io.processhub.transaction.Account.Objection;
import io.processhub.transaction.Bank.Row;
import io.processhub.transaction.Script.Handler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * A read-write transaction around a handler of a stored process includes the state. The
 * caller and the process are on different nodes, and a second crash would make a process
 * fail permanently.
 */
@Tag("integration")
class TransactionalHandlerTests {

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

	/**
	 * The reasons for which a transaction rolls back.
	 */
	enum Rollback {

		EXCEPTION, ROLLBACK_ONLY, FAILED_STATEMENT_OR_FLUSH, DEFERRED_CONSTRAINT, SILENT

	}

	@Timeout(120)
	@TestInstance(TestInstance.Lifecycle.PER_CLASS)
	@SuppressWarnings("NullAway.Init")
	abstract static class Cases {

		@Parameter
		private TransactionSetup setup;

		private Bank bank;

		private Script script;

		private String id;

		private Account account;

		@BeforeParameterizedClassInvocation
		void start() throws IOException {
			this.bank = new Bank(this.setup, 2, "processhub.hubs.default.supervisor.max-restarts=1",
					"processhub.hubs.default.supervisor.restart-window=1h");
			this.script = this.bank.script();
		}

		@AfterParameterizedClassInvocation
		void stop() throws IOException {
			if (this.bank != null) {
				this.bank.close();
			}
		}

		@ParameterizedTest
		@ValueSource(strings = { "method", "class" })
		void commitIncludesStateAndRemindersWithoutACheckpoint(String type) throws Objection {
			open(type);
			CompletableFuture<Row> committed = new CompletableFuture<>();
			this.script.on("second", (handler) -> {
				handler.write("second");
				readAtCommit(handler, committed);
			});
			this.account.book("second");
			assertThat(committed.join().entries()).containsExactly("first", "second");
			assertThat(committed.join().reminders()).contains("second");
			assertWrittenOnEitherNode("first", "second");
		}

		@ParameterizedTest
		@ValueSource(booleans = { false, true })
		void replyIsPartOfTheOnlyCommitOfACall(boolean checkpoint) throws Objection {
			open("method");
			CompletableFuture<Row> committed = new CompletableFuture<>();
			CompletableFuture<Long> revision = new CompletableFuture<>();
			this.script.on("second", (handler) -> {
				handler.write("second");
				if (checkpoint) {
					handler.context().checkpoint();
				}
				readAtCommit(handler, committed);
				handler.afterCommit(() -> revision.complete(this.bank.revision(this.id)));
			});
			assertThat(call(new BookWithReceipt("second", false)).join()).isEqualTo("receipt for second");
			assertThat(committed.join().reminders()).contains("receipt for second");
			assertThat(this.bank.revision(this.id)).isEqualTo(revision.join());
			assertWrittenOnEitherNode("first", "second");
		}

		@Test
		void mutableReplyIsWrittenAfterTheCommitIfJpaMayChangeIt() throws Objection {
			open("method");
			CompletableFuture<Row> committed = new CompletableFuture<>();
			this.script.on("second", (handler) -> readAtCommit(handler, committed));
			call(new BookWithReceipt("second", true)).join();
			assertThat(committed.join().reminders().contains("receipt for second")).as("part of the commit")
				.isEqualTo(!this.setup.isJpa());
			assertThat(this.bank.row(this.id).reminders()).contains("receipt for second");
		}

		@Test
		void exceptionAfterTheCommitReplacesTheRecordedReply() throws Objection {
			open("method");
			this.script.on("second", (handler) -> handler.afterCommit(() -> {
				throw new IllegalStateException("Too late");
			}));
			assertThatException().isThrownBy(call(new BookWithReceipt("second", false))::join);
			assertThat(this.bank.row(this.id).reminders()).contains("Too late").doesNotContain("receipt for second");
		}

		@Test
		void changeAfterTheCommitIsWrittenBeforeTheReply() throws Objection {
			open("method");
			this.script.on("second", (handler) -> handler
				.afterCommit(() -> handler.context().remind("follow-up", Duration.ofDays(1), new Note("reminded"))));
			call(new BookWithReceipt("second", false)).join();
			assertThat(this.bank.row(this.id).reminders()).contains("follow-up", "receipt for second");
		}

		static Stream<Arguments> rollbacks() {
			return Stream.of("method", "class")
				.flatMap((type) -> Stream.of(Rollback.values()).map((rollback) -> Arguments.of(type, rollback)));
		}

		@ParameterizedTest
		@MethodSource("rollbacks")
		void rollbackRestoresFieldsAndRemindersAndIsNoCrash(String type, Rollback rollback) throws Objection {
			assumeAvailable(rollback);
			open(type);
			List<CompletableFuture<Void>> sent = new CopyOnWriteArrayList<>();
			for (int attempt = 0; attempt < 3; attempt++) {
				boolean sends = attempt == 1;
				this.script.on("undone", (handler) -> {
					handler.context().cancelReminder("first");
					handler.write("undone");
					if (sends) {
						sent.add(handler.send("undone"));
					}
					rollBack(handler, rollback);
				});
				assertCallerLearnsOf(rollback, catchThrowable(() -> this.account.book("undone")));
				this.bank.assertWritten(this.id, "first");
			}
			assertThatException().isThrownBy(sent.get(0)::join).withMessageContaining("was not sent");
			assertThat(this.bank.received(this.id)).isEmpty();
			book("second");
			assertWrittenOnEitherNode("first", "second");
		}

		private static void assertCallerLearnsOf(Rollback rollback, @Nullable Throwable failure) {
			switch (rollback) {
				case EXCEPTION -> assertThat(failure).isInstanceOf(IllegalStateException.class).hasMessage("Declined");
				case ROLLBACK_ONLY -> assertThat(failure).isNull();
				case SILENT -> assertThat(failure).hasMessageContaining("The database has rolled the transaction back");
				default -> assertThat(failure).isNotNull().matches((thrown) -> !Bank.reportsUnknownOutcome(thrown));
			}
		}

		@ParameterizedTest
		@EnumSource
		void rollbackDoesNotHarmEarlierCallsThatWereNotSavedYet(Rollback rollback) throws Objection {
			assumeAvailable(rollback);
			open("method");
			// On the node of the caller, a call is in the mailbox when it has been made
			this.bank.move(this.id, 0);
			CompletableFuture<Void> enqueued = new CompletableFuture<>();
			this.script.on("a", (handler) -> enqueued.join());
			this.script.on("b", (handler) -> {
				handler.send("b");
				handler.context().remind("b", Duration.ofDays(1), new Note("reminded"));
			});
			this.script.on("undone", (handler) -> {
				handler.write("undone");
				rollBack(handler, rollback);
			});
			List<CompletableFuture<Object>> earlier = List.of(call(new Note("a")), call(new Note("b")));
			call(new Book("undone"));
			CompletableFuture<Object> later = call(new Note("c"));
			enqueued.complete(null);
			earlier.forEach(CompletableFuture::join);
			later.join();
			assertThat(this.account.view())
				.isEqualTo(new Account.View(List.of("first", "a", "b", "c"), 4, Set.of("first", "b")));
			assertThat(this.bank.row(this.id).entries()).containsExactly("first", "a", "b", "c");
			assertThat(this.bank.received(this.id)).containsExactly("b");
		}

		@ParameterizedTest
		@ValueSource(strings = { "method", "class" })
		void checkedExceptionCommits(String type) throws Objection {
			open(type);
			this.script.on("second", (handler) -> {
				handler.write("second");
				handler.send("second");
				throw new Objection("Noted");
			});
			assertThatException().isThrownBy(() -> this.account.book("second")).withMessageEndingWith("Noted");
			assertWrittenOnEitherNode("first", "second");
			assertThat(this.bank.received(this.id)).containsExactly("second");
		}

		@ParameterizedTest
		@EnumSource
		void unknownOutcomeIsReportedAndTheProcessContinuesFromItsRow(Moment moment) throws Objection {
			assumeFalse(this.setup.isEmbedded(), "Needs a connection that can be cut");
			open("method");
			CompletableFuture<CompletableFuture<Void>> sent = new CompletableFuture<>();
			this.script.on("second", (handler) -> {
				handler.write("second");
				sent.complete(handler.send("second"));
				this.bank.relay().cut(handler.jdbc(), DatabaseRelay::isCommit, moment);
			});
			assertThatException().isThrownBy(() -> this.account.book("second")).matches(Bank::reportsUnknownOutcome);
			assertThatException().isThrownBy(sent.join()::join).matches(Bank::reportsUnknownOutcome);
			book("third");
			if (moment == Moment.AFTER) {
				assertWrittenOnEitherNode("first", "second", "third");
				assertThat(this.bank.received(this.id)).containsExactly("second");
			}
			else {
				assertWrittenOnEitherNode("first", "third");
				assertThat(this.bank.received(this.id)).isEmpty();
			}
		}

		@ParameterizedTest
		@ValueSource(booleans = { false, true })
		void statementThatCommitsImplicitlyDoesNotFailTheHandler(boolean durable) throws Objection {
			this.bank.database().assumeImplicitCommits();
			open("method");
			CompletableFuture<CompletableFuture<Void>> sent = new CompletableFuture<>();
			this.script.on("second", (handler) -> {
				handler.write("second");
				sent.complete(handler.send("second"));
				this.bank.database().commitImplicitly(handler.jdbc());
			});
			if (durable) {
				this.bank.hub().send(this.id, new Book("second"), SendOptions.durable()).join();
				this.bank.awaitMessages(this.id);
			}
			else {
				this.account.book("second");
			}
			assertThat(sent.join()).succeedsWithin(Bank.TIMEOUT);
			assertWrittenOnEitherNode("first", "second");
			assertThat(this.bank.received(this.id)).containsExactly("second");
		}

		@Test
		void rollbackAfterAnImplicitCommitOfACheckpointContinuesFromTheRow() throws Objection {
			this.bank.database().assumeImplicitCommits();
			open("method");
			this.script.on("second", (handler) -> {
				handler.context().checkpoint();
				this.bank.database().commitImplicitly(handler.jdbc());
				rollBack(handler, Rollback.EXCEPTION);
			});
			assertThatException().isThrownBy(() -> this.account.book("second")).matches(Bank::reportsUnknownOutcome);
			assertEntries("first", "second");
		}

		@Test
		void rollbackAfterAnImplicitCommitOfWaitingMessagesContinuesFromTheRow() throws Objection {
			this.bank.database().assumeImplicitCommits();
			open("method");
			this.script.on("second", (handler) -> {
				TransactionTemplate suspension = handler.newTransaction();
				suspension.setPropagationBehavior(TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
				suspension.executeWithoutResult((status) -> handler.send("waiting"));
				// Writes the waiting message, and the state with it, ahead of the new one
				handler.send("second");
				this.bank.database().commitImplicitly(handler.jdbc());
				rollBack(handler, Rollback.EXCEPTION);
			});
			assertThatException().isThrownBy(() -> this.account.book("second")).matches(Bank::reportsUnknownOutcome);
			assertEntries("first", "second");
		}

		@Test
		void rollbackAfterAnImplicitCommitUndoesTheStateAndTheLastPartOfTheTables() throws Objection {
			this.bank.database().assumeImplicitCommits();
			open("method");
			this.script.on("undone", (handler) -> {
				handler.jdbc()
					.update("INSERT INTO LEDGER VALUES (?, ?, 'kept')", UUID.randomUUID().toString(), this.id);
				this.bank.database().commitImplicitly(handler.jdbc());
				handler.write("undone");
				handler.send("undone");
				rollBack(handler, Rollback.EXCEPTION);
			});
			assertThatException().isThrownBy(() -> this.account.book("undone")).withMessage("Declined");
			assertEntries("first");
			assertThat(this.bank.database().ledger(this.id)).containsExactly("first", "kept");
			assertThat(this.bank.received(this.id)).isEmpty();
		}

		@Test
		void senderIsNotToldOfARollbackThatAnImplicitCommitHasPreceded() throws Objection {
			this.bank.database().assumeImplicitCommits();
			open("method");
			CompletableFuture<CompletableFuture<Void>> sent = new CompletableFuture<>();
			this.script.on("second", (handler) -> {
				sent.complete(handler.send("second"));
				this.bank.database().commitImplicitly(handler.jdbc());
				rollBack(handler, Rollback.EXCEPTION);
			});
			assertThatException().isThrownBy(() -> this.account.book("second"));
			assertThatException().isThrownBy(sent.join()::join).matches(Bank::reportsUnknownOutcome);
			assertEntries("first");
			assertThat(this.bank.received(this.id)).containsExactly("second");
		}

		@ParameterizedTest
		@ValueSource(booleans = { false, true })
		void rollbackToAnUnmanagedSavepointUndoesMessagesButNotTheState(boolean durable) throws Objection {
			open("method");
			this.script.on("second", (handler) -> {
				this.bank.database().undoWithSavepoint(handler.jdbc(), () -> {
					handler.context().checkpoint();
					handler.send("undone");
				});
				handler.write("second");
				handler.send("second");
			});
			if (durable) {
				this.bank.hub().send(this.id, new Book("second"), SendOptions.durable()).join();
				this.bank.awaitMessages(this.id);
			}
			else {
				this.account.book("second");
			}
			assertWrittenOnEitherNode("first", "second");
			assertThat(this.bank.received(this.id)).containsExactly("second");
		}

		@Test
		void readOnlyHandlerDoesNotWriteTheState() throws Objection {
			open("method");
			this.account.note("saved");
			long revision = this.bank.revision(this.id);
			this.script.on("audit", (handler) -> handler.ledger().add(this.id, "audit"));
			call(new Audit("audit")).join();
			assertThat(this.bank.database().ledger(this.id)).containsExactly("audit", "first");
			assertThat(this.bank.revision(this.id)).isEqualTo(revision);
		}

		@Test
		void readOnlyHandlerCommitsTheStateWithADurableMessageThatItSends() throws Objection {
			open("method");
			this.bank.move(this.id, 0);
			CompletableFuture<Void> enqueued = new CompletableFuture<>();
			CompletableFuture<Row> committed = new CompletableFuture<>();
			this.script.on("a", (handler) -> enqueued.join());
			this.script.on("audit", (handler) -> {
				handler.send("audit");
				readAtCommit(handler, committed);
			});
			List<CompletableFuture<Object>> calls = List.of(call(new Note("a")), call(new Note("b")),
					call(new Audit("audit")));
			enqueued.complete(null);
			calls.forEach(CompletableFuture::join);
			assertThat(committed.join().entries()).containsExactly("first", "a", "b");
			assertThat(this.bank.received(this.id)).containsExactly("audit");
		}

		@Test
		void readOnlyHandlerDeletesItsDurableMessageInTheCommit() throws Objection {
			open("method");
			CompletableFuture<Row> committed = new CompletableFuture<>();
			this.script.on("audit", (handler) -> readAtCommit(handler, committed));
			this.bank.hub().send(this.id, new Audit("audit"), SendOptions.durable()).join();
			assertThat(committed).succeedsWithin(Bank.TIMEOUT).extracting(Row::messages).isEqualTo(0);
		}

		@Test
		void readOnlyTransactionHasNoState() throws Objection {
			open("class");
			CompletableFuture<Row> committed = new CompletableFuture<>();
			this.script.on("second", (handler) -> readAtCommit(handler, committed));
			this.script.on("kept", (handler) -> rollBack(handler, Rollback.EXCEPTION));
			this.account.inspect("second");
			assertThat(committed.join().entries()).containsExactly("first");
			assertThatException().isThrownBy(() -> this.account.inspect("kept")).withMessage("Declined");
			assertEntries("first", "second", "kept");
		}

		@Test
		void checkpointInAReadOnlyTransactionIsSavedOnItsOwn() throws Objection {
			open("method");
			CompletableFuture<Row> saved = new CompletableFuture<>();
			this.script.on("second", (handler) -> {
				handler.context().checkpoint().join();
				saved.complete(this.bank.row(this.id));
			});
			this.account.inspect("second");
			assertThat(saved.join().entries()).containsExactly("first", "second");
			assertEntries("first", "second");
		}

		@Test
		void checkpointAfterTheRollbackOfAnEarlierOneIsRefused() throws Objection {
			open("method");
			this.script.on("second", (handler) -> {
				handler.transaction().executeWithoutResult((status) -> {
					handler.context().checkpoint();
					status.setRollbackOnly();
				});
				handler.transaction().executeWithoutResult((status) -> handler.context().checkpoint());
			});
			assertThatException().isThrownBy(() -> this.account.note("second"));
			assertEntries("first");
		}

		@Test
		void rollbackOfAReadOnlyTransactionKeepsItsCheckpoint() throws Objection {
			open("method");
			this.script.on("kept", (handler) -> {
				handler.context().checkpoint();
				rollBack(handler, Rollback.EXCEPTION);
			});
			assertThatException().isThrownBy(() -> this.account.inspect("kept")).withMessage("Declined");
			assertEntries("first", "kept");
		}

		@ParameterizedTest
		@ValueSource(booleans = { false, true })
		void transactionWithinTheHandlerHasTheStateOnlyAfterACheckpoint(boolean checkpoint) throws Objection {
			open("method");
			CompletableFuture<Row> committed = new CompletableFuture<>();
			this.script.on("second", (handler) -> handler.transaction().executeWithoutResult((status) -> {
				handler.write("second");
				if (checkpoint) {
					handler.context().checkpoint();
				}
				readAtCommit(handler, committed);
			}));
			this.account.note("second");
			assertThat(committed.join().entries())
				.isEqualTo(checkpoint ? List.of("first", "second") : List.of("first"));
			this.bank.assertWritten(this.id, "first", "second");
		}

		@Test
		void transactionBegunOnTheCallersThreadCommitsItsCheckpointAndMessage() throws Objection {
			openOnTheCallersNode();
			CompletableFuture<Row> committed = new CompletableFuture<>();
			this.script.on("second", (handler) -> handler.transaction().executeWithoutResult((status) -> {
				writeWithCheckpointAndMessage(handler, "second");
				readAtCommit(handler, committed);
			}));
			noteOnThisThread("second");
			assertThat(committed.join().entries()).containsExactly("first", "second");
			assertThat(this.bank.received(this.id)).containsExactly("second");
			this.bank.assertWritten(this.id, "first", "second");
		}

		@Test
		void rollbackOfATransactionBegunOnTheCallersThreadUndoesItsCheckpoint() throws Objection {
			openOnTheCallersNode();
			this.script.on("undone", (handler) -> handler.transaction().executeWithoutResult((status) -> {
				handler.write("undone");
				handler.context().checkpoint();
				rollBack(handler, Rollback.EXCEPTION);
			}));
			assertThatException().isThrownBy(() -> noteOnThisThread("undone")).withMessageContaining("Declined");
			this.bank.assertWritten(this.id, "first");
		}

		@Test
		void rollbackOfATransactionBegunOnTheCallersThreadDiscardsItsMessage() throws Objection {
			openOnTheCallersNode();
			this.script.on("kept", (handler) -> handler.transaction().executeWithoutResult((status) -> {
				handler.send("undone");
				status.setRollbackOnly();
			}));
			noteOnThisThread("kept");
			assertThat(this.bank.received(this.id)).isEmpty();
		}

		@ParameterizedTest
		@CsvSource({ "false, false", "true, false", "true, true" })
		void rollbackOfTheCallerUndoesNothingOfAQuickHandler(boolean begins, boolean fromListener) throws Objection {
			openOnTheCallersNode();
			this.script.on("second", (handler) -> {
				if (begins) {
					handler.transaction()
						.executeWithoutResult((status) -> writeWithCheckpointAndMessage(handler, "second"));
				}
				else {
					handler.context().checkpoint();
					handler.send("second");
				}
			});
			noteOnThisThread(null);
			Runnable note = () -> call(new NoteIfOn(null, "second")).join();
			this.bank.bean(TransactionTemplate.class).executeWithoutResult((status) -> {
				status.setRollbackOnly();
				if (!fromListener) {
					note.run();
					return;
				}
				TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

					@Override
					public void afterCompletion(int outcome) {
						note.run();
					}

				});
			});
			assertEntries("first", "second");
			assertThat(this.bank.received(this.id)).containsExactly("second");
			assertThat(this.bank.database().ledger(this.id))
				.isEqualTo(begins ? List.of("first", "second") : List.of("first"));
		}

		@Test
		void rollbackWithinTheHandlerKeepsTheFields() throws Objection {
			open("method");
			this.script.on("kept", (handler) -> handler.transaction().executeWithoutResult((status) -> {
				handler.ledger().add(this.id, "kept");
				rollBack(handler, Rollback.EXCEPTION);
			}));
			assertThatException().isThrownBy(() -> this.account.note("kept")).withMessage("Declined");
			assertEntries("first", "kept");
			assertThat(this.bank.database().ledger(this.id)).containsExactly("first");
		}

		@Test
		void newTransactionWithinTheOneAroundTheHandlerHasNoState() throws Objection {
			open("method");
			this.script.on("undone", (handler) -> {
				handler.newTransaction().executeWithoutResult((status) -> handler.send("audited"));
				rollBack(handler, Rollback.EXCEPTION);
			});
			assertThatException().isThrownBy(() -> this.account.book("undone")).withMessage("Declined");
			this.bank.assertWritten(this.id, "first");
			assertThat(this.bank.received(this.id)).containsExactly("audited");
		}

		@Test
		void checkpointOfANewTransactionIsRefusedIfTheSuspendedOneHasLockedTheRow() throws Objection {
			open("method");
			this.script.on("second", (handler) -> {
				handler.context().checkpoint();
				handler.newTransaction().executeWithoutResult((status) -> handler.context().checkpoint());
			});
			assertThatException().isThrownBy(() -> this.account.book("second"))
				.withStackTraceContaining("has already saved");
			assertEntries("first");
		}

		@Test
		void checkpointIgnoresATransactionOnAnotherDataSourceAlthoughItHasQueriedTheStore() throws Objection {
			open("method");
			this.script.on("second", (handler) -> inOtherTransaction(true, () -> {
				handler.jdbc().queryForObject("SELECT 1", Integer.class);
				handler.context().checkpoint();
			}));
			this.account.note("second");
			assertEntries("first", "second");
		}

		@ParameterizedTest
		@ValueSource(booleans = { false, true })
		void checkpointInATransactionOnAnotherDataSourceCommitsWithTheEnclosingOne(boolean aroundHandler)
				throws Objection {
			open("method");
			this.script.on("second", (handler) -> handler.transaction().executeWithoutResult((status) -> {
				handler.write("second");
				inOtherTransaction(true, handler.context()::checkpoint);
			}));
			bookOrNote(aroundHandler, "second");
			assertWrittenOnEitherNode("first", "second");
		}

		@ParameterizedTest
		@ValueSource(booleans = { false, true })
		void checkpointInATransactionOnAnotherDataSourceRollsBackWithTheEnclosingOne(boolean aroundHandler)
				throws Objection {
			open("method");
			this.script.on("undone", (handler) -> handler.transaction().executeWithoutResult((status) -> {
				handler.write("undone");
				inOtherTransaction(false, handler.context()::checkpoint);
				rollBack(handler, Rollback.EXCEPTION);
			}));
			assertThatException().isThrownBy(() -> bookOrNote(aroundHandler, "undone")).withMessage("Declined");
			assertWrittenOnEitherNode("first");
		}

		@Test
		void checkpointJoinsATransactionWithinOneOnAnotherDataSource() throws Objection {
			open("method");
			this.script.on("second",
					(handler) -> inOtherTransaction(true, () -> handler.transaction().executeWithoutResult((status) -> {
						handler.write("second");
						handler.context().checkpoint();
					})));
			this.account.note("second");
			assertWrittenOnEitherNode("first", "second");
		}

		private void bookOrNote(boolean transactional, String entry) throws Objection {
			if (transactional) {
				this.account.book(entry);
			}
			else {
				this.account.note(entry);
			}
		}

		private static void inOtherTransaction(boolean rollsBack, Runnable work) {
			new TransactionTemplate(new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")))
				.executeWithoutResult((status) -> {
					work.run();
					if (rollsBack) {
						status.setRollbackOnly();
					}
				});
		}

		@Test
		void rollbackReturnsToTheCheckpointOfANewTransaction() throws Objection {
			open("method");
			this.script.on("saved", (handler) -> {
				handler.newTransaction().executeWithoutResult((status) -> handler.context().checkpoint());
				rollBack(handler, Rollback.EXCEPTION);
			});
			assertThatException().isThrownBy(() -> this.account.book("saved")).withMessage("Declined");
			assertEntries("first", "saved");
		}

		@Test
		void withoutATransactionChangesBeforeAnExceptionAreKept() throws Objection {
			open("method");
			this.script.on("kept", (handler) -> rollBack(handler, Rollback.EXCEPTION));
			assertThatException().isThrownBy(() -> this.account.note("kept")).withMessage("Declined");
			assertEntries("first", "kept");
		}

		@ParameterizedTest
		@EnumSource
		void durableMessageIsRedeliveredAfterARollbackAndDeletedInTheCommit(Rollback rollback) throws Objection {
			assumeAvailable(rollback);
			open("method");
			CompletableFuture<Row> committed = commitAfterRollbacks(3, rollback);
			this.bank.hub().send(this.id, new Book("second"), SendOptions.durable()).join();
			assertThat(committed).succeedsWithin(Bank.TIMEOUT);
			assertThat(committed.join().entries()).containsExactly("first", "second");
			assertThat(committed.join().messages()).isZero();
			this.bank.assertWritten(this.id, "first", "second");
			assertThat(this.bank.received(this.id)).containsExactly("second");
		}

		@ParameterizedTest
		@EnumSource(names = { "EXCEPTION", "ROLLBACK_ONLY" })
		void reminderFiresAgainAfterARollbackAndIsDeletedInTheCommit(Rollback rollback) throws Objection {
			open("method");
			CompletableFuture<Row> committed = commitAfterRollbacks(1, rollback);
			this.script.on("set", (handler) -> {
				handler.write("set");
				handler.context().remind("alarm", Duration.ZERO, new Book("second"));
			});
			this.account.book("set");
			assertThat(committed).succeedsWithin(Bank.TIMEOUT);
			assertThat(committed.join().entries()).containsExactly("first", "set", "second");
			assertThat(committed.join().reminders()).contains("second").doesNotContain("alarm");
			this.bank.assertWritten(this.id, "first", "set", "second");
			assertThat(this.bank.received(this.id)).containsExactly("second");
		}

		@ParameterizedTest
		@ValueSource(ints = { Ordered.HIGHEST_PRECEDENCE, Ordered.LOWEST_PRECEDENCE })
		void changeByAListenerOfARollbackIsKeptWhateverItsOrder(int order) throws Objection {
			open("method");
			this.script.on("second", (handler) -> {
				handler.afterRollback(order, () -> handler.send("alert"));
				rollBack(handler, Rollback.ROLLBACK_ONLY);
			});
			this.bank.hub().call(this.id, new Book("second")).join();
			this.bank.assertWritten(this.id, "first");
			assertThat(this.bank.received(this.id)).contains("alert");
		}

		@Test
		void listenerOfARollbackDoesNotPreventTheRedelivery() throws Objection {
			open("method");
			AtomicInteger attempts = new AtomicInteger();
			this.script.on("second", (handler) -> {
				handler.write("second");
				handler.afterRollback(Ordered.LOWEST_PRECEDENCE, () -> handler.send("alert"));
				if (attempts.incrementAndGet() == 1) {
					rollBack(handler, Rollback.ROLLBACK_ONLY);
				}
			});
			this.bank.hub().send(this.id, new Book("second"), SendOptions.durable()).join();
			this.bank.awaitMessages(this.id);
			this.bank.assertWritten(this.id, "first", "second");
			assertThat(attempts).hasValue(2);
		}

		@Test
		void callbackCannotChangeTheStateAfterAFailedCommit() throws Objection {
			open("method");
			this.script.on("undone", Cases::failBeforeCommit);
			assertThat(this.bank.hub().call(this.id, new BookLater("undone"))).failsWithin(Bank.TIMEOUT)
				.withThrowableThat()
				.withMessageContaining("Declined");
			this.script.runCallback();
			book("second");
			assertWrittenOnEitherNode("first", "second");
		}

		@ParameterizedTest
		@ValueSource(booleans = { true, false })
		void durableMessageWithACallbackIsAppliedOnceAfterARollback(boolean commitFails) throws Objection {
			open("method");
			AtomicInteger attempts = new AtomicInteger();
			this.script.on("second", (handler) -> {
				handler.write("second");
				if (attempts.incrementAndGet() > 1) {
					return;
				}
				if (commitFails) {
					failBeforeCommit(handler);
				}
				else {
					rollBack(handler, Rollback.ROLLBACK_ONLY);
				}
			});
			this.bank.hub().send(this.id, new BookLater("second"), SendOptions.durable()).join();
			this.script.runCallback();
			this.script.runCallback();
			this.bank.awaitMessages(this.id);
			book("third");
			assertWrittenOnEitherNode("first", "second", "third");
		}

		@Test
		void waitingForACheckpointInItsTransactionFailsAtOnce() throws Objection {
			open("method");
			this.script.on("undone", (handler) -> {
				handler.write("undone");
				handler.context().checkpoint().join();
			});
			assertThatThrownBy(() -> this.account.book("undone")).hasStackTraceContaining("cannot wait for it");
			assertWrittenOnEitherNode("first");
		}

		private static void failBeforeCommit(Handler handler) {
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				@Override
				public void beforeCommit(boolean readOnly) {
					throw new IllegalStateException("Declined");
				}

			});
		}

		private CompletableFuture<Row> commitAfterRollbacks(int times, Rollback rollback) {
			CompletableFuture<Row> committed = new CompletableFuture<>();
			AtomicInteger attempts = new AtomicInteger();
			this.script.on("second", (handler) -> {
				handler.write("second");
				handler.send("second");
				readAtCommit(handler, committed);
				if (attempts.incrementAndGet() <= times) {
					rollBack(handler, rollback);
				}
			});
			return committed;
		}

		@ParameterizedTest
		@CsvSource({ "Mono, true", "Mono, false", "Flux, true", "Flux, false" })
		void reactiveHandlerRunsInItsTransactionAndIsRedeliveredAfterAnError(String type, boolean checked)
				throws Objection {
			open("method");
			AtomicInteger attempts = new AtomicInteger();
			this.script.on("second", (handler) -> {
				handler.write("second");
				handler.send("second");
				if (attempts.incrementAndGet() == 1) {
					if (checked) {
						throw new Objection("Declined");
					}
					throw new IllegalStateException("Declined");
				}
			});
			Object message = type.equals("Mono") ? new Account.BookWithMono("second")
					: new Account.BookWithFlux("second");
			this.bank.hub().send(this.id, message, SendOptions.durable()).join();
			this.bank.awaitMessages(this.id);
			assertThat(attempts).hasValue(2);
			this.bank.assertWritten(this.id, "first", "second");
			assertThat(this.bank.received(this.id)).containsExactly("second");
		}

		@Test
		void callerOfAReactiveHandlerGetsItsValueOrItsError() throws Objection {
			open("method");
			this.script.on("second", (handler) -> handler.write("second"));
			this.script.on("third", (handler) -> {
				handler.write("third");
				throw new Objection("Declined");
			});
			assertThat(call(new Account.BookWithMono("second")).join()).isEqualTo(2);
			assertThatException().isThrownBy(call(new Account.BookWithMono("third"))::join)
				.withMessageContaining("Objection: Declined");
			this.bank.assertWritten(this.id, "first", "second");
		}

		/**
		 * Create an account on the second node, with the entry "first".
		 */
		private void open(String type) throws Objection {
			this.script.clear();
			this.id = type + "-" + UUID.randomUUID();
			this.account = this.bank.account(this.id);
			book("first");
			this.bank.move(this.id, 1);
		}

		private void openOnTheCallersNode() throws Objection {
			open("inline");
			this.bank.move(this.id, 0);
		}

		/**
		 * Repeat a call until its handler counts as quick and runs on this thread.
		 */
		private void noteOnThisThread(@Nullable String entry) {
			NoteIfOn note = new NoteIfOn(Thread.currentThread().getName(), entry);
			await().atMost(Bank.TIMEOUT)
				.pollInSameThread()
				.pollInterval(Duration.ofMillis(1))
				.until(() -> Boolean.TRUE.equals(call(note).join()));
		}

		private void writeWithCheckpointAndMessage(Handler handler, String entry) {
			handler.write(entry);
			handler.context().checkpoint();
			handler.send(entry);
		}

		private void book(String entry) throws Objection {
			this.script.on(entry, (handler) -> handler.write(entry));
			this.account.book(entry);
		}

		private CompletableFuture<Object> call(Object message) {
			return this.bank.hub().call(this.id, message);
		}

		private void readAtCommit(Handler handler, CompletableFuture<Row> row) {
			handler.afterCommit(() -> row.complete(this.bank.row(this.id)));
		}

		private void assumeAvailable(Rollback rollback) {
			assumeTrue(rollback != Rollback.DEFERRED_CONSTRAINT || this.setup.isPostgresql(),
					"Only PostgreSQL defers constraints");
		}

		private void rollBack(Handler handler, Rollback rollback) {
			switch (rollback) {
				case EXCEPTION -> throw new IllegalStateException("Declined");
				case ROLLBACK_ONLY -> TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
				case FAILED_STATEMENT_OR_FLUSH -> handler.ledger().addInvalid(this.id);
				case DEFERRED_CONSTRAINT -> handler.ledger().add(this.id, "first");
				case SILENT -> this.bank.database().rollBackSilently(handler.jdbc());
			}
		}

		private void assertEntries(String... entries) {
			assertThat(this.account.view().entries()).containsExactly(entries);
			assertThat(this.bank.row(this.id).entries()).containsExactly(entries);
		}

		private void assertWrittenOnEitherNode(String... entries) {
			this.bank.assertWritten(this.id, entries);
			this.bank.move(this.id, 0);
			this.bank.assertWritten(this.id, entries);
		}

	}

}
