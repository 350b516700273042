/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import javax.sql.DataSource;

import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;
import io.processhub.StopOptions;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.process.StateProjection;
import io.processhub.store.CompletedMessage;
import io.processhub.store.EntryLockedException;
import io.processhub.store.HandledMessage;
import io.processhub.store.MessageStore;
import io.processhub.store.NewMessage;
import io.processhub.store.ProcessStore;
import io.processhub.store.RemoveRequest;
import io.processhub.store.SleepRequest;
import io.processhub.store.StateCommit;
import io.processhub.store.StateSave;
import io.processhub.store.StoredState;
import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;
import io.processhub.store.UncertainCommitException;
import io.processhub.testing.transaction.DatabaseCluster;
import io.processhub.testing.transaction.EmbeddedSetups;
import io.processhub.testing.transaction.ExtendedSetups;
import io.processhub.testing.transaction.OpenTransaction;
import io.processhub.testing.transaction.ServerSetups;
import io.processhub.testing.transaction.TransactionConfiguration;
import io.processhub.testing.transaction.TransactionSetup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.BDDMockito.willReturn;
import static org.mockito.Mockito.mock;

/**
 * Tests for the locks that {@link JdbcProcessStore} meets and takes, with the connections
 * that the auto-configuration gives it.
 */
@Tag("integration")
class RowLockTests {

	private static final Instant DUE = Instant.ofEpochSecond(100);

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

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

	@TestInstance(TestInstance.Lifecycle.PER_CLASS)
	abstract static class Cases {

		@Parameter
		TransactionSetup setup;

		private DatabaseCluster cluster;

		private ProcessStore store;

		private MessageStore messages;

		private JdbcTemplate jdbc;

		private TransactionTemplate transactions;

		private String hub;

		@BeforeParameterizedClassInvocation
		void start() throws IOException {
			this.cluster = new DatabaseCluster(this.setup, 1,
					(node) -> node.register(TransactionConfiguration.class, Product.class, Listing.class,
							Listings.class, ProcessStoreAutoConfiguration.class, ProcessHubAutoConfiguration.class));
			this.store = this.cluster.bean(ProcessStore.class);
			this.messages = this.store.messages();
			this.jdbc = new JdbcTemplate(this.cluster.bean(DataSource.class));
			this.transactions = new TransactionTemplate(this.cluster.bean(PlatformTransactionManager.class));
		}

		@AfterParameterizedClassInvocation
		void stop() throws IOException {
			this.cluster.close();
		}

		@BeforeEach
		void useNewHub() {
			this.hub = UUID.randomUUID().toString();
		}

		@Test
		void lockedKeyDelaysOnlyTheProcessesThatUseIt() {
			ProcessHubOperations operations = this.cluster.bean(ProcessHubOperations.class);
			List<CompletableFuture<Object>> duplicates = new ArrayList<>();
			List<CompletableFuture<Object>> others = new ArrayList<>();
			whileOpen(() -> Product.sendLater(operations, this.hub), () -> {
				for (int i = 0; i < 8; i++) {
					duplicates.add(operations.call("product-duplicate-" + i, this.hub));
					others.add(operations.call("product-other-" + i, this.hub + i));
				}
				assertThat(others).allSatisfy((reply) -> assertThat(reply).succeedsWithin(TIMEOUT));
				assertThat(duplicates).noneMatch(CompletableFuture::isDone);
			});
			assertThat(duplicates).allSatisfy((reply) -> assertThat(reply).succeedsWithin(TIMEOUT));
		}

		@Test
		void lockedRowDelaysOnlyTheRemovalOfItsOwnProjection() {
			ProcessHubOperations operations = this.cluster.bean(ProcessHubOperations.class);
			this.hub = operations.hubId();
			List<String> ids = List.of("listing-1", "listing-2");
			ids.forEach((id) -> operations.call(id, "edit").join());
			whileOpen(() -> lock("listing-1"), () -> {
				operations.stop(ids, StopOptions.defaults());
				Awaitility.await().atMost(TIMEOUT).until(() -> !this.store.contains(this.hub, "listing-2"));
			});
			Awaitility.await().atMost(TIMEOUT).until(() -> !this.store.contains(this.hub, "listing-1"));
		}

		@Test
		void everyWriteReportsALockedProcess() {
			take("active", "passivated", "free");
			this.store.sleep(this.hub, List.of(new SleepRequest("passivated", 10, null)));
			whileOpen(() -> lock("active", "passivated"), () -> {
				assertLocked(() -> this.store.save(this.hub, List.of(state("active"), state("free"))),
						() -> this.messages.save(this.hub, List.of(new StateCommit(state("active"), List.of()))),
						() -> take("passivated"),
						() -> this.store.sleep(this.hub, List.of(new SleepRequest("active", 10, null))),
						() -> remove("active"), () -> this.store.removeAsleep(this.hub, List.of("passivated")),
						() -> this.store.removeIf(this.hub, List.of("passivated"), (process, passivated) -> true));
				assertThat(this.store.save(this.hub, List.of(state("free")))).containsExactly(true);
				assertThat(this.store.runningEpochs(this.hub, List.of("active"))).containsKey("active");
			});
			assertThat(this.store.save(this.hub, List.of(state("active")))).containsExactly(true);
		}

		@Test
		void everyWriteReportsALockedMessage() {
			add("key");
			long id = this.messages.findDelayed(this.hub, "key").orElseThrow();
			HandledMessage handled = new HandledMessage(id, null);
			whileOpen(() -> cancel("key"),
					() -> assertLocked(() -> this.messages.remove(this.hub, List.of(handled)),
							() -> this.messages.complete(this.hub, List.of(new CompletedMessage(handled, null, "", 0))),
							() -> this.messages.repeat(this.hub, id), () -> this.messages.drop(this.hub, id),
							() -> this.messages.cancel(this.hub, "key")));
			assertThat(this.messages.findDelayed(this.hub, "key")).isEmpty();
			add("key");
			assertThat(this.messages.findDelayed(this.hub, "key")).isPresent();
		}

		@ParameterizedTest
		@ValueSource(booleans = { true, false })
		void outcomeOfAnUncertainCommitIsKnownOnceItsTransactionHasEnded(boolean committed) throws SQLException {
			DataSource pool = this.jdbc.getDataSource();
			DataSource database = mock(DataSource.class, delegatesTo(pool));
			MessageStore other = new JdbcProcessStore(database, database, "PROCESSHUB_", Clock.systemUTC()).messages();
			other.add(this.hub, List.of());
			try (Connection connection = pool.getConnection()) {
				willReturn(lostAtCommit(connection)).willAnswer(delegatesTo(pool)).given(database).getConnection();
				UncertainCommitException uncertain = catchThrowableOfType(UncertainCommitException.class,
						() -> other.add(this.hub, List.of(message("key", DUE))));
				assertLocked(uncertain::wasCommitted);
				if (committed) {
					connection.commit();
				}
				connection.rollback();
				assertThat(this.messages.cancel(this.hub, "key")).isEqualTo(committed);
				assertThat(uncertain.wasCommitted()).isEqualTo(committed);
			}
			assertThat(this.messages.release(this.hub, Instant.EPOCH.plus(Duration.ofHours(1)), 10).items()).isEmpty();
			assertThat(this.jdbc.queryForList("SELECT ID FROM PROCESSHUB_MESSAGE WHERE HUB_ID = ?", this.hub))
				.isEmpty();
		}

		@Test
		void releaseSkipsPagesOfLockedMessages() {
			add("a", "b", "c", "free");
			whileOpen(() -> Stream.of("a", "b", "c").forEach(this::cancel),
					() -> assertThat(this.messages.release(this.hub, DUE, 2).items()).containsExactly("free"));
		}

		@Test
		void purgeSkipsALockedTombstone() {
			take("locked", "free");
			remove("locked", "free");
			whileOpen(() -> lock("locked"), () -> this.store.forgetRemoved(this.hub, Duration.ZERO));
			assertThat(this.jdbc.queryForList("SELECT PROCESS_ID FROM PROCESSHUB_PROCESS WHERE HUB_ID = ?",
					String.class, this.hub))
				.containsExactly("locked");
		}

		@Test
		void replacementBlocksNoNeighboringKey() {
			add("k4");
			whileOpen(() -> {
				assertThat(cancel("k2")).isFalse();
				assertThat(cancel("k4")).isTrue();
				send("k2", DUE.plusSeconds(1));
				send("k4", DUE.plusSeconds(1));
			}, () -> add("k1", "k3", "k5"));
			assertThat(this.messages.release(this.hub, DUE, 10).items()).containsOnly("k1", "k3", "k5");
			assertThat(this.messages.release(this.hub, DUE.plusSeconds(1), 10).items()).containsOnly("k2", "k4");
		}

		@Test
		void duplicateBlocksNoLaterMessage() {
			add("duplicate");
			whileOpen(() -> send("duplicate", null), () -> add("later"));
			assertThat(this.messages.release(this.hub, DUE, 10).items()).containsOnly("duplicate", "later");
		}

		@Test
		void keyThatATransactionSendsTwiceBlocksNoLaterMessage() {
			whileOpen(() -> {
				send("duplicate", DUE);
				send("duplicate", null);
			}, () -> add("later"));
			assertThat(this.messages.release(this.hub, DUE, 10).items()).containsOnly("duplicate", "later");
		}

		@Test
		void cancellationFollowsTheChangesOfItsTransaction() {
			add("twice", "undone", "immediate", "late");
			this.transactions.executeWithoutResult((status) -> {
				send("own", DUE);
				assertThat(List.of(cancel("own"), cancel("twice"), cancel("twice"), cancel("immediate")))
					.containsExactly(true, true, false, true);
				send("twice", DUE);
				assertThat(cancel("twice")).isTrue();
				send("immediate", null);
				this.cluster.database().undoWithSavepoint(this.jdbc, () -> cancel("undone"));
				TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

					@Override
					public void beforeCommit(boolean readOnly) {
						cancel("late");
					}

				});
			});
			assertThat(this.jdbc.queryForList(
					"SELECT CONCAT(MESSAGE_KEY, ' ', PHASE) FROM PROCESSHUB_MESSAGE WHERE HUB_ID = ? AND PROCESS_ID <> 'processhub.commit'",
					String.class, this.hub))
				.containsOnly("undone " + MessageRows.DELAYED, "immediate " + MessageRows.WAITING);
		}

		@Test
		void transactionInTheSchemaOfATenantWritesToTheTablesOfTheStore() {
			take("active");
			String tenant = "tenant" + this.hub.substring(0, 8);
			this.jdbc.execute("CREATE SCHEMA " + tenant);
			String use = this.setup.isPostgresql() ? "SET LOCAL search_path TO " : "USE ";
			this.transactions.executeWithoutResult((status) -> {
				String usual = this.jdbc.execute((Connection connection) -> Objects
					.requireNonNullElse(connection.getSchema(), connection.getCatalog()));
				this.jdbc.execute(use + tenant);
				try {
					send("invoice", DUE);
					assertThat(this.store.transaction().save(this.hub, state("active"))).isTrue();
				}
				finally {
					this.jdbc.execute(use + usual);
				}
			});
			assertThat(this.messages.findDelayed(this.hub, "invoice")).isPresent();
		}

		@Test
		void serializableSavesOfDifferentProcessesDoNotConflict() {
			Assumptions.assumeTrue(this.setup.isPostgresql());
			take("first", "second");
			this.jdbc.execute("ALTER TABLE PROCESSHUB_PROCESS SET (fillfactor = 80)");
			this.jdbc.execute("VACUUM FULL ANALYZE PROCESSHUB_PROCESS");
			TransactionTemplate serializable = new TransactionTemplate(
					new JdbcTransactionManager(this.jdbc.getDataSource()));
			serializable.setIsolationLevel(TransactionDefinition.ISOLATION_SERIALIZABLE);
			try (OpenTransaction first = new OpenTransaction(serializable,
					() -> this.store.transaction().save(this.hub, state("first")))) {
				serializable.executeWithoutResult((status) -> {
					this.store.transaction().save(this.hub, state("second"));
					assertThat(this.jdbc.queryForObject("SHOW enable_seqscan", String.class)).isEqualTo("on");
				});
				first.commit();
			}
		}

		@Test
		void lockedTableIsAnOutage() {
			Assumptions.assumeTrue(this.setup.isPostgresql());
			ProcessStore other = new JdbcProcessStore(this.jdbc.getDataSource(), "PROCESSHUB_", Clock.systemUTC());
			whileOpen(() -> this.jdbc.execute("LOCK PROCESSHUB_PROCESS IN SHARE MODE"),
					() -> assertThatExceptionOfType(DataAccessException.class)
						.isThrownBy(() -> other.save(this.hub, List.of(state("any")))));
		}

		@Test
		void sharedConnectionKeepsItsLockTimeout() {
			take("active");
			String query = this.setup.isPostgresql() ? "SHOW lock_timeout"
					: this.setup.isEmbedded() ? "SELECT LOCK_TIMEOUT()" : "SELECT @@innodb_lock_wait_timeout";
			this.jdbc.execute((Connection connection) -> {
				DataSource shared = new SingleConnectionDataSource(connection, true);
				String before = new JdbcTemplate(shared).queryForObject(query, String.class);
				ProcessStore other = new JdbcProcessStore(shared, "PROCESSHUB_", Clock.systemUTC());
				whileOpen(() -> lock("active"),
						() -> assertLocked(() -> other.save(this.hub, List.of(state("active")))));
				return assertThat(new JdbcTemplate(shared).queryForObject(query, String.class)).isEqualTo(before);
			});
		}

		/**
		 * Return a connection that fails from its commit on, and leaves the transaction
		 * open.
		 */
		private static Connection lostAtCommit(Connection connection) {
			AtomicBoolean lost = new AtomicBoolean();
			return mock(Connection.class, (call) -> {
				lost.compareAndSet(false, call.getMethod().getName().equals("commit"));
				if (lost.get()) {
					throw new SQLException("Connection lost", "08006");
				}
				return delegatesTo(connection).answer(call);
			});
		}

		private void whileOpen(Runnable work, Runnable meanwhile) {
			try (OpenTransaction open = new OpenTransaction(this.transactions, work)) {
				assertThat(CompletableFuture.runAsync(meanwhile, (task) -> new Thread(task).start()))
					.succeedsWithin(TIMEOUT);
				open.commit();
			}
		}

		private void assertLocked(Runnable... writes) {
			for (Runnable write : writes) {
				assertThatExceptionOfType(EntryLockedException.class).isThrownBy(write::run);
			}
		}

		private void lock(String... ids) {
			Stream.of(ids)
				.forEach((id) -> this.jdbc.queryForList(
						"SELECT EPOCH FROM PROCESSHUB_PROCESS WHERE PROCESS_ID = ? AND HUB_ID = ? FOR UPDATE", id,
						this.hub));
		}

		private void take(String... ids) {
			this.store.take(this.hub,
					Stream.of(ids)
						.map((id) -> new TakeRequest(id, 7, 1, 10, "node", new byte[0], TakeCause.STARTED))
						.toList());
		}

		private void remove(String... ids) {
			this.store.remove(this.hub, Stream.of(ids).map((id) -> new RemoveRequest(id, 1, 0, 0)).toList());
		}

		private void add(String... keys) {
			this.messages.add(this.hub, Stream.of(keys).map((key) -> message(key, DUE)).toList());
		}

		private void send(String key, @Nullable Instant due) {
			this.messages.transaction().add(this.hub, message(key, due));
		}

		private boolean cancel(String key) {
			return this.messages.transaction().cancel(this.hub, key);
		}

		private static NewMessage message(String key, @Nullable Instant due) {
			return new NewMessage(key, key, "Text", new byte[1], Instant.EPOCH, due);
		}

		private static StateSave state(String id) {
			return new StateSave(id, 10, 1, new StoredState(1, new byte[1], null));
		}

	}

	@HubProcess(value = "listing", onDemand = "listing-*", durable = Durability.STORE)
	static class Listing {

		@ProcessState
		private int edits;

		@OnMessage
		void edit(String text) {
			this.edits++;
		}

	}

	static class Listings implements StateProjection<Listing> {

		@Override
		public void update(String id, Listing listing) {
		}

		@Override
		public void remove(String id) {
		}

	}

	@HubProcess(value = "product", onDemand = "product-*", durable = Durability.STORE)
	static class Product {

		@Autowired
		private ProcessHubOperations hub;

		@ProcessState
		private int edits;

		@OnMessage
		int edit(String key) {
			sendLater(this.hub, key);
			return ++this.edits;
		}

		static void sendLater(ProcessHubOperations hub, String key) {
			hub.send("product-index", "reindex", SendOptions.durable().after(Duration.ofDays(1)).key(key));
		}

	}

}
