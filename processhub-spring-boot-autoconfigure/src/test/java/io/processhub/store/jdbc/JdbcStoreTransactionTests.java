/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.Assert;

import io.processhub.store.NewMessage;
import io.processhub.store.StateCommit;
import io.processhub.store.StateSave;
import io.processhub.store.StoreTransaction;
import io.processhub.store.StoredState;
import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;
import io.processhub.testing.TestTables;
import io.processhub.testing.transaction.DatabaseRelay;
import io.processhub.testing.transaction.DatabaseRelay.Moment;
import io.processhub.testing.transaction.EmbeddedSetups;
import io.processhub.testing.transaction.Ledger;
import io.processhub.testing.transaction.TestDatabase;
import io.processhub.testing.transaction.TransactionConfiguration;
import io.processhub.testing.transaction.TransactionSetup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Tests for {@link JdbcStoreTransaction} and {@link JdbcMessageTransaction}: states and
 * messages in a transaction of the application, and the outcome that is reported for
 * them.
 */
@Tag("integration")
class JdbcStoreTransactionTests {

	@Nested
	@EmbeddedSetups
	class Embedded extends Cases {

	}

	/**
	 * The outcome depends on both the driver and the manager, so no setup repeats
	 * another.
	 */
	@Nested
	@Tag("database")
	@Tag("slow")
	@ParameterizedClass
	@EnumSource(value = TransactionSetup.class, mode = EnumSource.Mode.MATCH_NONE, names = "H2_.*")
	class OnServers extends Cases {

	}

	@Timeout(60)
	@TestInstance(TestInstance.Lifecycle.PER_CLASS)
	@SuppressWarnings("NullAway.Init")
	abstract static class Cases {

		@Parameter
		private TransactionSetup setup;

		private TestDatabase database;

		private @Nullable DatabaseRelay relay;

		private String url;

		private ConfigurableApplicationContext context;

		private JdbcTemplate jdbc;

		private TransactionTemplate transaction;

		private Ledger ledger;

		private JdbcProcessStore store;

		private String id;

		private long revision;

		private final List<CompletableFuture<Boolean>> outcomes = new ArrayList<>();

		@BeforeParameterizedClassInvocation
		void start() throws IOException {
			this.database = this.setup.createDatabase();
			this.relay = this.setup.isEmbedded() ? null : new DatabaseRelay(this.database);
			this.url = (this.relay != null) ? this.relay.url() : this.database.url();
			TestTables.create(direct());
			this.context = application(UnaryOperator.identity());
		}

		@AfterParameterizedClassInvocation
		void stop() throws IOException {
			if (this.context != null) {
				this.context.close();
			}
			if (this.relay != null) {
				this.relay.close();
			}
		}

		@BeforeEach
		void createProcess() {
			use(this.context);
			this.outcomes.clear();
			this.id = UUID.randomUUID().toString();
			this.store.take("hub",
					List.of(new TakeRequest(this.id, 1, 1, 1, "node", new byte[0], TakeCause.STARTED, null)));
		}

		@AfterEach
		void nothingStaysBoundToTheThread() {
			assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
		}

		@AfterEach
		void noMarkerIsLeft() {
			assertThat(markers()).isZero();
		}

		@Test
		void commit() {
			inTransaction(this::writeAll);
			assertCommitted();
		}

		@Test
		void rollback() {
			this.transaction.executeWithoutResult((status) -> {
				writeAll();
				status.setRollbackOnly();
			});
			assertRolledBack();
		}

		static List<UnaryOperator<DataSource>> proxies() {
			return List.of(TransactionAwareDataSourceProxy::new, LazyConnectionDataSourceProxy::new,
					(pool) -> new DelegatingDataSource(new TransactionAwareDataSourceProxy(pool)));
		}

		@ParameterizedTest
		@MethodSource("proxies")
		void stateIsPartOfTheTransactionWhateverProxyTheApplicationUses(UnaryOperator<DataSource> proxy) {
			this.store = store(proxy.apply(this.context.getBean(DataSource.class)));
			saveAndRollBack();
			try (ConfigurableApplicationContext proxied = application(proxy)) {
				use(proxied);
				saveAndRollBack();
				this.store = store(
						DataSourceUnwrapper.unwrap(proxied.getBean(DataSource.class), HikariDataSource.class));
				saveAndRollBack();
			}
		}

		private void saveAndRollBack() {
			this.transaction.executeWithoutResult((status) -> {
				save();
				status.setRollbackOnly();
			});
			assertRolledBack();
		}

		@Test
		void transactionOfAnotherDatabaseIsNotJoined() {
			inOtherDatabase(() -> assertThat(this.store.transaction()).isNull());
		}

		@Test
		void rollbackToASavepointUndoesASaveInATransactionOfAnotherDatabaseThatHasEnded() {
			assumeSavepoints();
			inTransaction(() -> inOtherDatabase(() -> nested().executeWithoutResult((savepoint) -> {
				inOtherDatabase(this::save);
				savepoint.setRollbackOnly();
			})));
			assertRolledBack();
		}

		@Test
		void rollbackToALaterSavepointWithinATransactionOfAnotherDatabaseKeepsASave() {
			assumeSavepoints();
			inTransaction(() -> inOtherDatabase(() -> {
				save();
				nested().executeWithoutResult(TransactionStatus::setRollbackOnly);
			}));
			assertSaved();
		}

		@Test
		void rollbackToASavepointWithinATransactionOfAnotherDatabaseKeepsAnEarlierSave() {
			assumeSavepoints();
			inTransaction(() -> {
				save();
				inOtherDatabase(() -> nested().executeWithoutResult((savepoint) -> {
					save();
					savepoint.setRollbackOnly();
				}));
			});
			assertThat(states()).isOne();
			assertThat(this.outcomes).map(CompletableFuture::join).containsExactly(true, false);
		}

		@Test
		void rollbackToASavepointOfAnInnerTransactionOfAnotherDatabaseKeepsASave() {
			inTransaction(() -> otherDatabase().executeWithoutResult((status) -> {
				Object savepoint = status.createSavepoint();
				save();
				status.rollbackToSavepoint(savepoint);
			}));
			assertSaved();
		}

		@Test
		void rollbackToASavepointOfAnOuterTransactionOfAnotherDatabaseKeepsASave() {
			TransactionTemplate other = otherDatabase();
			other.executeWithoutResult((outer) -> inTransaction(() -> other.executeWithoutResult((savepoint) -> {
				save();
				savepoint.setRollbackOnly();
			})));
			assertSaved();
		}

		@ParameterizedTest
		@CsvSource({ "true", "false" })
		void rollbackOfTheOuterStatusWithinATransactionOfAnotherDatabaseUndoesASave(boolean savedWithin) {
			assumeSavepoints();
			this.transaction.executeWithoutResult((outer) -> {
				Object savepoint = outer.createSavepoint();
				if (savedWithin) {
					inOtherDatabase(() -> {
						save();
						outer.rollbackToSavepoint(savepoint);
					});
				}
				else {
					save();
					otherDatabase().executeWithoutResult((inner) -> outer.rollbackToSavepoint(savepoint));
				}
			});
			assertRolledBack();
		}

		@Test
		void rollbackOfTheOuterStatusWithinATransactionOfAnotherDatabaseKeepsAnEarlierSave() {
			assumeSavepoints();
			this.transaction.executeWithoutResult((outer) -> {
				save();
				Object savepoint = outer.createSavepoint();
				otherDatabase().executeWithoutResult((inner) -> {
					save();
					outer.rollbackToSavepoint(savepoint);
				});
			});
			assertThat(states()).isOne();
			assertThat(this.outcomes).map(CompletableFuture::join).containsExactly(true, false);
		}

		@Test
		void rollbackToASavepointWithinATransactionOfAnotherDatabaseUndoesASave() {
			assumeSavepoints();
			inTransaction(() -> inOtherDatabase(() -> nested().executeWithoutResult((savepoint) -> {
				save();
				savepoint.setRollbackOnly();
			})));
			assertRolledBack();
		}

		@ParameterizedTest
		@CsvSource({ "true, true", "true, false", "false, true", "false, false" })
		void jdbcTransactionWithinAJpaTransactionReportsItsOwnOutcome(boolean verified, boolean commits) {
			assumeTrue(this.setup.isJpa());
			JdbcTransactionManager manager = new JdbcTransactionManager(this.context.getBean(DataSource.class));
			if (verified) {
				manager.setTransactionExecutionListeners(List.of(CommitVerifier.FIRST, new CommitVerifier(manager)));
			}
			TransactionTemplate jdbcTransaction = new TransactionTemplate(manager);
			this.transaction.executeWithoutResult((outer) -> jdbcTransaction.executeWithoutResult((inner) -> {
				inOtherDatabase(this::messages);
				send();
				(commits ? outer : inner).setRollbackOnly();
			}));
			assertThat(this.outcomes).map(CompletableFuture::join).containsExactly(commits);
			assertThat(messages()).isEqualTo(commits ? 1 : 0);
		}

		private static void inOtherDatabase(Runnable work) {
			new TransactionTemplate(new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")))
				.executeWithoutResult((status) -> work.run());
		}

		/**
		 * Return a template with {@code NESTED} propagation, whose manager has the
		 * listeners that a bean would have.
		 */
		private static TransactionTemplate otherDatabase() {
			JdbcTransactionManager manager = new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"));
			manager.addListener(CommitVerifier.FIRST);
			manager.addListener(new CommitVerifier(manager));
			TransactionTemplate template = new TransactionTemplate(manager);
			template.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
			return template;
		}

		private void assertSaved() {
			assertThat(states()).isOne();
			assertThat(this.outcomes).map(CompletableFuture::join).containsExactly(true);
		}

		@Test
		void rollbackToASavepointTakesBackWhatCameAfterIt() {
			assumeSavepoints();
			inTransaction(() -> {
				save();
				nested().executeWithoutResult((savepoint) -> {
					save();
					savepoint.setRollbackOnly();
				});
			});
			assertThat(this.outcomes).map(CompletableFuture::join).containsExactly(true, false);
		}

		@Test
		void newTransactionMaySaveARowThatARollbackToASavepointHasUnlocked() {
			assumeSavepoints();
			assumeTrue(this.setup.isPostgresql() || this.setup.isEmbedded(), "InnoDB keeps the locks");
			inTransaction(() -> {
				nested().executeWithoutResult((savepoint) -> {
					save();
					savepoint.setRollbackOnly();
				});
				template(TransactionDefinition.PROPAGATION_REQUIRES_NEW).executeWithoutResult((status) -> save());
			});
			assertThat(this.outcomes).map(CompletableFuture::join).containsExactly(false, true);
			assertThat(states()).isOne();
		}

		@ParameterizedTest
		@ValueSource(booleans = { false, true })
		void nestedTransactionsThatEndInEitherWayLeaveTheOuterOneIntact(boolean state) {
			assumeSavepoints();
			Runnable write = state ? this::save : this::send;
			Runnable failing = () -> assertThatException().isThrownBy(() -> nested().executeWithoutResult((status) -> {
				write.run();
				this.ledger.addInvalid(this.id);
			}));
			inTransaction(() -> {
				failing.run();
				nested().executeWithoutResult((status) -> write.run());
				failing.run();
			});
			assertThat(this.outcomes).map(CompletableFuture::join).containsExactly(false, true, false);
			assertThat(state ? states() : messages()).isOne();
		}

		@ParameterizedTest
		@CsvSource({ "false,false", "false,true", "true,false", "true,true" })
		void rollbackToAnUnmanagedSavepointLeavesTheTransactionIntact(boolean firstStatement, boolean failedStatement) {
			withoutSnapshotIsolation(() -> {
				inTransaction(() -> {
					if (!firstStatement) {
						insertEntry();
					}
					undoWithSavepoint(() -> {
						save();
						send();
						if (failedStatement) {
							failStatement();
						}
					});
					if (firstStatement) {
						insertEntry();
					}
				});
				assertThat(List.of(states(), messages())).containsOnly(0);
				assertThat(this.database.ledger(this.id)).hasSize(1);
			});
		}

		@ParameterizedTest
		@ValueSource(booleans = { false, true })
		void writesBetweenRollbacksToUnmanagedSavepointsAreCommitted(boolean joinedAtBegin) {
			withoutSnapshotIsolation(() -> {
				Runnable failing = () -> undoWithSavepoint(() -> {
					send();
					failStatement();
				});
				inTransaction(() -> {
					if (joinedAtBegin) {
						begin();
					}
					failing.run();
					failing.run();
					writeAll();
					failing.run();
					failing.run();
				});
				assertRows(1);
			});
		}

		@Test
		void managedSavepointMayFollowARollbackToAnUnmanagedOne() {
			assumeSavepoints();
			inTransaction(() -> {
				undoWithSavepoint(this::send);
				nested().executeWithoutResult((savepoint) -> {
					send();
					savepoint.setRollbackOnly();
				});
				writeAll();
			});
			assertRows(1);
		}

		@Test
		void rollbackToAnUnmanagedSavepointMayFollowAnImplicitCommit() {
			this.database.assumeImplicitCommits();
			inTransaction(() -> {
				writeAll();
				commitImplicitly();
				undoWithSavepoint(this::send);
			});
			assertRows(1);
		}

		@Test
		void writeAfterARollbackToAnUnmanagedSavepointDoesNotBlockOtherTransactions() {
			inTransaction(() -> {
				undoWithSavepoint(this::send);
				send();
				// Enough markers for one to fall into the same gap of the index
				assertThat(CompletableFuture.runAsync(() -> IntStream.range(0, 100)
					.forEach((other) -> inTransaction(() -> Objects.requireNonNull(this.store.transaction()).begin()))))
					.succeedsWithin(Duration.ofSeconds(30));
			});
		}

		@ParameterizedTest
		@ValueSource(booleans = { false, true })
		void rollbackToAnUnmanagedSavepointDoesNotHideASilentRollback(boolean writesBefore) {
			assertCommitFailsUnexpectedly(() -> {
				if (writesBefore) {
					writeAll();
				}
				undoWithSavepoint(this::send);
				rollBackSilently();
			});
		}

		@ParameterizedTest
		@ValueSource(booleans = { false, true })
		void rollbackToASavepointAfterADeadlockDoesNotHideIt(boolean savepointLost) {
			assumeFalse(this.setup.isPostgresql(), "A deadlock keeps the savepoints of PostgreSQL");
			withoutSnapshotIsolation(
					() -> assertCommitFailsUnexpectedly(() -> sendAndRecover(this::rollBackSilently, savepointLost)));
		}

		@ParameterizedTest
		@ValueSource(booleans = { false, true })
		void rollbackToASavepointAfterAWriteConflictDoesNotHideIt(boolean savepointLost) {
			assumeTrue(isMariadb(), "Needs snapshot isolation");
			String update = "UPDATE STOCK SET AMOUNT = AMOUNT + 1 WHERE ID = 2";
			assertCommitFailsUnexpectedly(() -> sendAndRecover(() -> {
				this.jdbc.queryForList("SELECT AMOUNT FROM STOCK");
				this.database.jdbc().update(update);
				assertThatException().isThrownBy(() -> this.jdbc.update(update))
					.withStackTraceContaining("Record has changed");
			}, savepointLost));
		}

		/**
		 * Send a message, lose the transaction, and roll back to a savepoint.
		 * @param savepointLost whether the savepoint precedes the conflict
		 */
		private void sendAndRecover(Runnable conflict, boolean savepointLost) {
			insertEntry();
			send();
			if (savepointLost) {
				assertThatException().isThrownBy(() -> undoWithSavepoint(conflict))
					.withStackTraceContaining("does not exist");
			}
			else {
				conflict.run();
				undoWithSavepoint(() -> this.jdbc.execute("DO 1"));
			}
		}

		@Test
		void failedStatementAfterALaterSavepointIsNoWriteConflict() {
			inTransaction(() -> {
				insertEntry();
				undoWithSavepoint(() -> {
					send();
					failStatement();
				});
			});
			assertThat(messages()).isZero();
			assertThat(this.database.ledger(this.id)).hasSize(1);
		}

		/**
		 * With the snapshot isolation of MariaDB, a failed statement cannot be
		 * distinguished from a write conflict if its savepoint begins the transaction.
		 */
		private void withoutSnapshotIsolation(Runnable test) {
			if (!isMariadb()) {
				test.run();
				return;
			}
			try (ConfigurableApplicationContext application = application(UnaryOperator.identity(),
					"spring.datasource.hikari.connection-init-sql=SET SESSION innodb_snapshot_isolation = OFF")) {
				use(application);
				test.run();
			}
		}

		private boolean isMariadb() {
			return this.url.startsWith("jdbc:mariadb:");
		}

		@Test
		void savepointOfAnEarlierTransactionDoesNotHideASilentRollback() {
			inTransaction(() -> undoWithSavepoint(this::insertEntry));
			silentRollbackAfterTheWritesFailsTheCommit();
		}

		@Test
		void silentRollbackAfterTheWritesFailsTheCommit() {
			assertCommitFailsUnexpectedly(() -> {
				writeAll();
				rollBackSilently();
			});
		}

		@Test
		void silentRollbackBeforeTheWritesFailsTheCommit() {
			assertUnexpectedRollback(() -> {
				begin();
				this.ledger.add(this.id, "before");
				rollBackSilently();
				assertIsRejected(this::save);
				assertIsRejected(this::send);
			});
		}

		private void assertIsRejected(Runnable write) {
			assertThatException().isThrownBy(write::run)
				.withStackTraceContaining(this.setup.isPostgresql() ? "current transaction is aborted"
						: "The database has rolled the transaction back");
		}

		@Test
		void silentRollbackInALateCallbackFailsTheCommit() {
			assertCommitFailsUnexpectedly(() -> beforeCommit(() -> {
				writeAll();
				rollBackSilently();
			}));
		}

		@ParameterizedTest
		@ValueSource(booleans = { false, true })
		void silentRollbackAfterANestedTransactionFailsTheCommit(boolean state) {
			assumeSavepoints();
			Runnable write = state ? this::save : this::send;
			assertCommitFailsUnexpectedly(() -> {
				nested().executeWithoutResult((status) -> write.run());
				rollBackSilently();
				assertIsRejected(write);
			});
		}

		private void assertCommitFailsUnexpectedly(Runnable work) {
			this.database.assumeSilentRollbacks();
			assertUnexpectedRollback(work);
		}

		private void assertUnexpectedRollback(Runnable work) {
			assertThatExceptionOfType(UnexpectedRollbackException.class).isThrownBy(() -> inTransaction(work));
			assertRolledBack();
		}

		@Test
		void caughtErrorThatUndoesOnlyItsStatementLeavesTheTransactionIntact() {
			assumeFalse(this.setup.isPostgresql(), "Each error ends a transaction of PostgreSQL");
			inTransaction(() -> {
				writeAll();
				failStatement();
			});
			assertCommitted();
		}

		@Test
		void silentRollbackOfAnInnerTransactionLeavesTheSuspendedOneIntact() {
			TransactionTemplate inner = template(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
			inTransaction(() -> {
				writeAll();
				assertThatExceptionOfType(UnexpectedRollbackException.class)
					.isThrownBy(() -> inner.executeWithoutResult((status) -> {
						Objects.requireNonNull(this.store.transaction()).begin();
						rollBackSilently();
					}));
			});
			assertCommitted();
		}

		@ParameterizedTest
		@ValueSource(booleans = { false, true })
		void implicitCommitIsNoRollback(boolean beforeTheWrites) {
			this.database.assumeImplicitCommits();
			inTransaction(() -> {
				begin();
				if (!beforeTheWrites) {
					writeAll();
				}
				commitImplicitly();
				failStatement();
				if (beforeTheWrites) {
					writeAll();
				}
			});
			assertCommitted();
		}

		@Test
		void implicitlyCommittedMessageMayBeHandledBeforeTheTransactionEnds() {
			this.database.assumeImplicitCommits();
			inTransaction(() -> {
				send();
				commitImplicitly();
				assertThat(this.database.jdbc().update("DELETE FROM PROCESSHUB_MESSAGE WHERE PROCESS_ID = ?", this.id))
					.isOne();
			});
			assertThat(this.outcomes).map(CompletableFuture::join).containsExactly(true);
		}

		@Test
		void implicitlyCommittedMessageKeepsItsRowIfTheTransactionWasSuspended() {
			this.database.assumeImplicitCommits();
			Supplier<List<Long>> rows = () -> this.database.jdbc()
				.queryForList("SELECT ID FROM PROCESSHUB_MESSAGE WHERE PROCESS_ID = ?", Long.class, this.id);
			List<Long> committed = this.transaction.execute((status) -> {
				send();
				commitImplicitly();
				template(TransactionDefinition.PROPAGATION_REQUIRES_NEW)
					.executeWithoutResult((inner) -> this.ledger.add(this.id, "inner"));
				return rows.get();
			});
			assertThat(rows.get()).hasSize(1).isEqualTo(committed);
		}

		@ParameterizedTest
		@ValueSource(booleans = { false, true })
		void rollbackAfterAnImplicitCommitOfTheWritesIsAnUnknownOutcome(boolean connectionLost) {
			assumeFalse(connectionLost && this.setup.isEmbedded(), "Needs a connection that can be cut");
			this.database.assumeImplicitCommits();
			assertThatException().isThrownBy(() -> inTransaction(() -> {
				save();
				send();
				commitImplicitly();
				Assert.state(connectionLost, "Declined");
				relay().cut(this.jdbc, (request) -> true, Moment.BEFORE);
			}));
			assertThat(List.of(states(), messages())).containsOnly(1);
			assertThat(this.outcomes).hasSize(2).allMatch(CompletableFuture::isCompletedExceptionally);
			if (connectionLost) {
				this.store.forgetRemoved("hub", Duration.ZERO);
				assertThat(markers()).as("markers that may still be in use").isOne();
				new JdbcProcessStore(direct(), "PROCESSHUB_", Clock.offset(Clock.systemUTC(), Duration.ofDays(2)))
					.forgetRemoved("hub", Duration.ZERO);
			}
		}

		@Test
		void rollbackOfWritesThatFollowAnImplicitCommitIsCertain() {
			this.database.assumeImplicitCommits();
			this.transaction.executeWithoutResult((status) -> {
				begin();
				commitImplicitly();
				writeAll();
				status.setRollbackOnly();
			});
			assertRolledBack();
		}

		@Test
		void silentRollbackOfWritesThatFollowAnImplicitCommitFailsTheCommit() {
			this.database.assumeImplicitCommits();
			assertCommitFailsUnexpectedly(() -> {
				begin();
				commitImplicitly();
				writeAll();
				rollBackSilently();
			});
		}

		@Test
		void implicitCommitDoesNotHideASilentRollback() {
			this.database.assumeImplicitCommits();
			assertCommitFailsUnexpectedly(() -> {
				writeAll();
				rollBackSilently();
				commitImplicitly();
			});
		}

		@Test
		void openTransactionDoesNotBlockTheRowsOfProcesses() {
			String hub = "many-" + this.id;
			List<String> ids = IntStream.range(0, 200).mapToObj((number) -> "p" + number).toList();
			this.store.take(hub,
					ids.stream()
						.map((each) -> new TakeRequest(each, 1, 1, 1, "node", new byte[0], TakeCause.STARTED, null))
						.toList());
			List<StateCommit> commits = ids.stream()
				.map((each) -> new StateCommit(new StateSave(each, 1, 1, StoredState.NONE), List.of()))
				.toList();
			inTransaction(() -> {
				begin();
				assertThat(CompletableFuture.supplyAsync(() -> this.store.messages().save(hub, commits)))
					.succeedsWithin(Duration.ofSeconds(30));
			});
		}

		@Test
		void failedStatementOrFlushIsARollback() {
			assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> inTransaction(() -> {
				writeAll();
				this.ledger.addInvalid(this.id);
			}));
			assertRolledBack();
		}

		@Test
		void violationOfADeferredConstraintIsARollback() {
			assumeTrue(this.setup.isPostgresql(), "Only PostgreSQL defers constraints");
			assertThatException().isThrownBy(() -> inTransaction(() -> {
				writeAll();
				this.ledger.add(this.id, "entry");
			})).withStackTraceContaining("duplicate key");
			assertRolledBack();
		}

		@Test
		void exceptionOfALateCallbackIsARollback() {
			assertThatIllegalStateException().isThrownBy(() -> inTransaction(() -> {
				writeAll();
				beforeCommit(() -> Assert.state(false, "Vetoed"));
			}));
			assertRolledBack();
		}

		@Test
		void silentRollbackIsDetectedIfTheManagerHasNoVerifier() {
			this.database.assumeSilentRollbacks();
			try (ConfigurableApplicationContext plain = application(UnaryOperator.identity())) {
				plain.getBean(ConfigurableTransactionManager.class).setTransactionExecutionListeners(List.of());
				use(plain);
				assertThatExceptionOfType(UnexpectedRollbackException.class).isThrownBy(() -> inTransaction(() -> {
					writeAll();
					this.database.rollBackSilently(this.jdbc);
				}));
				assertRolledBack();
			}
		}

		@Test
		void failedFlushIsARollbackIfHibernateReleasesItsConnection() {
			assumeTrue(this.setup.isJpa());
			try (ConfigurableApplicationContext releasing = application(UnaryOperator.identity(),
					"test.hold-connection=false")) {
				use(releasing);
				assertThatException().isThrownBy(() -> inTransaction(() -> {
					writeAll();
					releasing.getBean(Ledger.class).addInvalid("a");
				}));
				assertRolledBack();
			}
		}

		@Test
		void rollbackIsCertainIfHibernateReleasesItsConnection() {
			assumeTrue(this.setup.isJpa());
			try (ConfigurableApplicationContext releasing = application(UnaryOperator.identity(),
					"test.hold-connection=false")) {
				use(releasing);
				saveAndRollBack();
			}
		}

		@Test
		void connectionThatIsLostBeforeTheCommitBeginsIsARollback() {
			assumeRelay();
			assertThatException().isThrownBy(() -> inTransaction(() -> {
				writeAll();
				relay().cut(this.jdbc, (request) -> true, Moment.AFTER);
			}));
			assertRolledBack();
		}

		@Test
		void lostReplyToTheCommitIsAnUnknownOutcome() {
			assumeRelay();
			assertUnknownIfTheReplyIsLost(this::writeAll);
		}

		@Test
		void lostReplyIsAnUnknownOutcomeForTheWritesOfALateCallback() {
			assumeRelay();
			assertUnknownIfTheReplyIsLost(() -> beforeCommit(this::writeAll));
		}

		@Test
		void lostReplyIsAnUnknownOutcomeIfTheDriverReconnects() {
			assumeTrue(isMariadb(), "Needs a driver with failover");
			try (ConfigurableApplicationContext reconnecting = application(UnaryOperator.identity(),
					"spring.datasource.url=" + this.url.replace("jdbc:mariadb:", "jdbc:mariadb:sequential:"))) {
				use(reconnecting);
				assertUnknownIfTheReplyIsLost(this::writeAll);
			}
		}

		private void assertUnknownIfTheReplyIsLost(Runnable work) {
			assertThatException().isThrownBy(() -> inTransaction(() -> {
				work.run();
				relay().cut(this.jdbc, DatabaseRelay::isCommit, Moment.AFTER);
			}));
			assertRows(1);
			assertThat(this.outcomes).hasSize(2).allMatch(CompletableFuture::isCompletedExceptionally);
		}

		@Test
		void writesOfAnAfterCommitCallbackAreCommitted() {
			inTransaction(() -> {
				TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

					@Override
					public void afterCommit() {
						save();
						send();
					}

				});
				watch();
				this.ledger.add(this.id, "entry");
			});
			assertCommitted();
		}

		private void writeAll() {
			save();
			send();
			this.ledger.add(this.id, "entry");
		}

		private void begin() {
			watch().begin();
		}

		private StoreTransaction watch() {
			StoreTransaction open = Objects.requireNonNull(this.store.transaction());
			this.outcomes.add(open.end().toCompletableFuture());
			return open;
		}

		private void save() {
			StateSave save = new StateSave(this.id, 1, ++this.revision, new StoredState(1, new byte[1], null));
			assertThat(watch().save("hub", save)).isTrue();
		}

		private void send() {
			this.outcomes.add(Objects.requireNonNull(this.store.messages().transaction())
				.add("hub", new NewMessage(this.id, null, "Text", new byte[1], Instant.EPOCH, null))
				.toCompletableFuture());
		}

		private void rollBackSilently() {
			this.database.rollBackSilently(this.jdbc);
		}

		private void undoWithSavepoint(Runnable work) {
			this.database.undoWithSavepoint(this.jdbc, work);
		}

		private void insertEntry() {
			this.jdbc.update("INSERT INTO LEDGER VALUES (?, ?, 'entry')", this.id, this.id);
		}

		private void failStatement() {
			assertThatException().isThrownBy(() -> this.jdbc.update("INSERT INTO STOCK VALUES (1, 0)"));
		}

		private void commitImplicitly() {
			this.database.commitImplicitly(this.jdbc);
		}

		private int markers() {
			return this.database.jdbc().queryForList("SELECT ID FROM PROCESSHUB_TRANSACTION").size();
		}

		private void assertCommitted() {
			assertRows(1);
			assertThat(this.outcomes).isNotEmpty()
				.allSatisfy((outcome) -> assertThat(outcome).isCompletedWithValue(true));
		}

		private void assertRolledBack() {
			assertRows(0);
			assertThat(this.outcomes).isNotEmpty()
				.allSatisfy((outcome) -> assertThat(outcome).isCompletedWithValue(false));
		}

		private void assertRows(int count) {
			assertThat(List.of(states(), messages(), this.database.ledger(this.id).size()))
				.as("states, messages and entries")
				.containsOnly(count);
		}

		private int states() {
			return count("SELECT COUNT(STATE) FROM PROCESSHUB_PROCESS WHERE PROCESS_ID = ?");
		}

		private int messages() {
			return count("SELECT COUNT(*) FROM PROCESSHUB_MESSAGE WHERE PROCESS_ID = ?");
		}

		private int count(String sql) {
			return Objects.requireNonNull(this.database.jdbc().queryForObject(sql, Integer.class, this.id));
		}

		private void inTransaction(Runnable work) {
			this.transaction.executeWithoutResult((status) -> work.run());
		}

		private static void beforeCommit(Runnable action) {
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				@Override
				public void beforeCommit(boolean readOnly) {
					action.run();
				}

			});
		}

		private TransactionTemplate nested() {
			return template(TransactionDefinition.PROPAGATION_NESTED);
		}

		private TransactionTemplate template(int propagation) {
			TransactionTemplate template = new TransactionTemplate(
					this.context.getBean(PlatformTransactionManager.class));
			template.setPropagationBehavior(propagation);
			return template;
		}

		private void assumeSavepoints() {
			assumeFalse(this.setup.isJpa(), "Spring has no savepoints for Hibernate");
		}

		private void assumeRelay() {
			assumeFalse(this.setup.isEmbedded(), "Needs a connection that can be cut");
		}

		private DatabaseRelay relay() {
			return Objects.requireNonNull(this.relay);
		}

		private DataSource direct() {
			return Objects.requireNonNull(this.database.jdbc().getDataSource());
		}

		private void use(ConfigurableApplicationContext application) {
			this.jdbc = application.getBean(JdbcTemplate.class);
			this.transaction = application.getBean(TransactionTemplate.class);
			this.ledger = application.getBean(Ledger.class);
			this.store = store(application.getBean(DataSource.class));
		}

		private JdbcProcessStore store(@Nullable DataSource ofTransactions) {
			return new JdbcProcessStore(direct(), Objects.requireNonNull(ofTransactions), "PROCESSHUB_",
					Clock.systemUTC());
		}

		private ConfigurableApplicationContext application(UnaryOperator<DataSource> proxy, String... properties) {
			AnnotationConfigApplicationContext application = new AnnotationConfigApplicationContext();
			TestPropertyValues.of(this.database.properties(this.url)).and(properties).applyTo(application);
			application.getBeanFactory().addBeanPostProcessor(new BeanPostProcessor() {

				@Override
				public Object postProcessAfterInitialization(Object bean, String name) {
					if (bean instanceof ConfigurableTransactionManager manager) {
						manager.setTransactionExecutionListeners(
								new ArrayList<>(List.of(CommitVerifier.FIRST, new CommitVerifier(manager))));
					}
					return (bean instanceof DataSource pool) ? proxy.apply(pool) : bean;
				}

			});
			application.register(TransactionConfiguration.class);
			application.refresh();
			return application;
		}

	}

}
