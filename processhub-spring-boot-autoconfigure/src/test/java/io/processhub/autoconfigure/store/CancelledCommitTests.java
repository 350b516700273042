/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import io.processhub.autoconfigure.StoreProperties;
import io.processhub.cluster.MemberListStore;
import io.processhub.cluster.NodeTable;
import io.processhub.store.NewMessage;
import io.processhub.store.ProcessStore;
import io.processhub.store.RemoveRequest;
import io.processhub.store.StateSave;
import io.processhub.store.StoredState;
import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;
import io.processhub.store.UncertainCommitException;
import io.processhub.store.jdbc.JdbcProcessStore;
import io.processhub.testing.DatabaseServer;
import io.processhub.testing.TestTables;
import io.processhub.testing.transaction.TransactionConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that no write counts as committed because a cancel has ended its wait for a
 * synchronous standby.
 */
@Tag("database")
@Tag("slow")
class CancelledCommitTests {

	private static final Duration LONG = Duration.ofSeconds(30);

	private static final String CANCELLED = "The wait for the synchronous standby was cancelled";

	private static void assertCancelled(CompletionStage<?> result) {
		assertThat(result).failsWithin(LONG).withThrowableThat().withStackTraceContaining(CANCELLED);
	}

	@Nested
	class Postgresql extends Contract {

		@Override
		DatabaseServer startServer() {
			return DatabaseServer.postgresql();
		}

		@Test
		void commitFailsAlthoughTheSettingsSuppressWarnings() {
			HikariDataSource quiet = pool();
			quiet.setConnectionInitSql("SET client_min_messages = error");
			ProcessStore store = store(quiet);
			MemberListStore lists = tables(quiet).memberLists(this.hub);
			this.standby.require();
			assertCancelled(this.standby.cancelDuring(() -> store.save(this.hub, List.of(save(1)))));
			assertCancelled(this.standby.cancelDuring(() -> remove(store(quiet))));
			assertCancelled(this.standby.cancelDuring(() -> send(store, new JdbcTransactionManager(quiet), "key")));
			assertThat(lists.replace(this.hub, 0, 1, "a")).failsWithin(LONG);
		}

		@Test
		void timeoutsOfTheApplicationDoNotEndTheWait() {
			HikariDataSource pool = pool();
			pool.setConnectionInitSql("SET statement_timeout = '1s'");
			JdbcTransactionManager manager = new JdbcTransactionManager(pool);
			manager.setDefaultTimeout(1);
			ProcessStore store = store(pool);
			this.standby.require();
			CompletableFuture<?> commit = AbsentStandby.start(() -> send(store, manager, "key"));
			this.standby.awaitCommit();
			Awaitility.await().during(Duration.ofMillis(1500)).until(() -> !commit.isDone());
			this.standby.release();
			assertThat(commit).succeedsWithin(LONG);
		}

		@Test
		void barriersThatTimeOutLeaveOneSessionOnTheServer() {
			ProcessStore store = store(new DriverManagerDataSource(url() + "&socketTimeout=1"));
			this.standby.require();
			assertCancelled(this.standby.cancelDuring(() -> remove(store)));
			for (int attempt = 0; attempt < 3; attempt++) {
				assertThat(AbsentStandby.start(() -> store.contains(this.hub, "a"))).failsWithin(LONG);
			}
			assertThat(this.standby.waiting()).hasSize(1);
		}

	}

	@Nested
	@Tag("extended")
	class Pgbouncer extends Contract {

		@Override
		DatabaseServer startServer() {
			return DatabaseServer.postgresql();
		}

		@Override
		DatabaseServer startProxy(DatabaseServer server) {
			return server.pgbouncer();
		}

	}

	@Nested
	class Mariadb extends Contract {

		@Override
		DatabaseServer startServer() {
			return DatabaseServer.mariadb("", "--log-bin=binlog", "--server-id=1");
		}

		/**
		 * Let new connections see that the server replicates semisynchronously, although
		 * it does not wait at the moment.
		 */
		@BeforeEach
		void countUnacknowledgedCommit() {
			this.standby.require();
			this.standby
				.cancelDuring(() -> this.jdbc.update("UPDATE PROCESSHUB_PROCESS SET UPDATED_AT = UPDATED_AT + 1"));
			this.standby.release();
		}

		@Test
		void slowCommitIsVerifiedIfTheReplicationWasEnabledAtRunTime() {
			ProcessStore store = store(pool());
			this.jdbc.execute("FLUSH STATUS");
			store.save(this.hub, List.of(save(1)));
			this.standby.require();
			CompletableFuture<?> commit = AbsentStandby.start(() -> store.save(this.hub, List.of(save(2))));
			this.standby.awaitCommit();
			Awaitility.await().during(Duration.ofMillis(300)).until(() -> !commit.isDone());
			assertCancelled(this.standby.cancelUntilDone(commit));
		}

	}

	@Nested
	@Tag("extended")
	class Mysql extends Fixture {

		@Override
		DatabaseServer startServer() {
			return DatabaseServer.mysql();
		}

		@Test
		void killedCommitKeepsWaitingAndStaysInvisible() {
			this.jdbc.execute("INSTALL PLUGIN rpl_semi_sync_source SONAME 'semisync_source.so'");
			ProcessStore store = store(pool());
			this.standby.require();
			CompletableFuture<?> commit = AbsentStandby.start(() -> remove(store));
			this.standby.awaitCommit();
			this.standby.signal("KILL QUERY %d");
			Awaitility.await().during(Duration.ofSeconds(1)).until(() -> !commit.isDone());
			assertThat(store.contains(this.hub, "a")).isTrue();
		}

	}

	abstract static class Contract extends Fixture {

		@Test
		void cancelledSaveFails() {
			ProcessStore store = store(pool());
			this.standby.require();
			assertCancelled(this.standby.cancelDuring(() -> store.save(this.hub, List.of(save(1)))));
		}

		@Test
		void readAfterACancelledRemovalWaitsForTheStandby() {
			ProcessStore store = store(pool());
			this.standby.require();
			assertCancelled(this.standby.cancelDuring(() -> remove(store)));
			assertCancelled(this.standby.cancelDuring(() -> store.contains(this.hub, "a")));
			this.standby.release();
			assertThat(store.contains(this.hub, "a")).isFalse();
		}

		@Test
		void messageOfATerminatedSessionCountsAsCommittedOnlyOnceItIsReplicated() {
			ProcessStore store = store(pool());
			this.standby.require();
			CompletableFuture<?> add = AbsentStandby.start(() -> {
				store.messages().add(this.hub, List.of(message("key")));
				return true;
			});
			this.standby.terminate();
			UncertainCommitException failure = (UncertainCommitException) add.handle((result, ex) -> ex.getCause())
				.join();
			assertCancelled(this.standby.cancelDuring(failure::wasCommitted));
			this.standby.release();
			assertThat(failure.wasCommitted()).isTrue();
		}

		@ParameterizedTest(name = "JPA: {0}, holds its connection: {1}")
		@CsvSource({ "false, true", "true, true", "true, false" })
		void cancelledTransactionOfTheApplicationHasAnUnknownOutcome(boolean jpa, boolean holdsConnection) {
			application(jpa, holdsConnection).run((context) -> {
				ProcessStore store = new JdbcProcessStore(pool(), context.getBean(DataSource.class), "PROCESSHUB_",
						Clock.systemUTC());
				AtomicReference<CompletionStage<Boolean>> outcome = new AtomicReference<>();
				this.standby.require();
				CompletableFuture<?> commit = AbsentStandby
					.start(() -> new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
						.execute((status) -> {
							Objects.requireNonNull(store.transaction()).save(this.hub, save(1));
							outcome.set(Objects.requireNonNull(store.transaction()).end());
							return true;
						}));
				this.standby.awaitCommit();
				Awaitility.await().during(Duration.ofMillis(holdsConnection ? 0 : 300)).until(() -> !commit.isDone());
				assertCancelled(this.standby.cancelUntilDone(commit));
				assertThat(outcome.get()).failsWithin(LONG).withThrowableThat().withMessageContaining("unknown");
				assertCancelled(this.standby.cancelDuring(() -> store.state(this.hub, "a")));
			});
		}

		@ParameterizedTest(name = "JPA: {0}")
		@ValueSource(booleans = { false, true })
		void cancelledWriteOfAnAfterCommitCallbackFails(boolean jpa) {
			application(jpa, true).run((context) -> {
				ProcessStore store = store(context.getBean(DataSource.class));
				AtomicReference<CompletionStage<Boolean>> outcome = new AtomicReference<>();
				TransactionSynchronization sender = new TransactionSynchronization() {

					@Override
					public void afterCommit() {
						outcome.set(Objects.requireNonNull(store.messages().transaction())
							.add(Contract.this.hub, message("key")));
					}

				};
				this.standby.require();
				assertThat(this.standby.cancelDuring(() -> {
					new TransactionTemplate(context.getBean(PlatformTransactionManager.class)).executeWithoutResult(
							(status) -> TransactionSynchronizationManager.registerSynchronization(sender));
					return outcome.get().toCompletableFuture().join();
				})).failsWithin(LONG).withThrowableThat().withMessageMatching("(?s).*(was cancelled|is unknown).*");
			});
		}

		private ApplicationContextRunner application(boolean jpa, boolean holdsConnection) {
			return new ApplicationContextRunner().withUserConfiguration(TransactionConfiguration.class)
				.withPropertyValues("spring.datasource.url=" + url(), "spring.datasource.hikari.minimum-idle=1",
						"test.jpa=" + jpa, "test.hold-connection=" + holdsConnection);
		}

		@Test
		void retryOnAnotherNodeThatFindsItsIdempotencyKeyWaitsForTheStandby() {
			this.standby.require();
			for (int node = 0; node < 2; node++) {
				DataSource pool = pool();
				assertCancelled(
						this.standby.cancelDuring(() -> send(store(pool), new JdbcTransactionManager(pool), "key")));
			}
			assertThat(this.jdbc.queryForObject("SELECT COUNT(*) FROM PROCESSHUB_MESSAGE WHERE HUB_ID = ?",
					Integer.class, this.hub))
				.isOne();
		}

		@Test
		void heartbeatThatTimesOutFails() {
			MemberListStore lists = tables(pool()).memberLists(this.hub);
			assertThat(lists.replace(this.hub, 0, 1, "a")).succeedsWithin(LONG);
			this.standby.require();
			assertThat(lists.heartbeat(this.hub, 1)).failsWithin(LONG);
		}

		@Test
		void cancelledRegistrationFails() {
			NodeTable nodes = tables(pool()).openNodeTable();
			this.standby.require();
			assertCancelled(this.standby.cancelDuring(() -> {
				nodes.register(new NodeTable.Node("a", "a", List.of(), 1, "5.5.0", null, false));
				return true;
			}));
		}

		@Test
		void noNodeReadsAMemberListBeforeItIsReplicated() {
			MemberListStore writer = tables(pool()).memberLists(this.hub);
			MemberListStore other = tables(pool()).memberLists(this.hub);
			this.standby.require();
			assertCancelled(this.standby.cancelUntilDone(writer.replace(this.hub, 0, 1, "a").toCompletableFuture()));
			for (MemberListStore reader : List.of(writer, other)) {
				assertCancelled(this.standby.cancelUntilDone(reader.read(this.hub).toCompletableFuture()));
			}
			this.standby.release();
			assertThat(other.read(this.hub).toCompletableFuture().join().members()).isEqualTo("a");
		}

	}

	@Timeout(60)
	@TestInstance(TestInstance.Lifecycle.PER_CLASS)
	abstract static class Fixture {

		private final Deque<DatabaseServer> servers = new ArrayDeque<>();

		private final Deque<AutoCloseable> resources = new ArrayDeque<>();

		AbsentStandby standby;

		JdbcTemplate jdbc;

		String hub;

		abstract DatabaseServer startServer();

		DatabaseServer startProxy(DatabaseServer server) {
			return server;
		}

		@BeforeAll
		void start() {
			DatabaseServer server = startServer();
			this.servers.push(server);
			DatabaseServer proxy = startProxy(server);
			if (proxy != server) {
				this.servers.push(proxy);
			}
			this.standby = new AbsentStandby(server.url());
			DataSource dataSource = new DriverManagerDataSource(server.url());
			this.jdbc = new JdbcTemplate(dataSource);
			TestTables.create(dataSource);
		}

		@AfterAll
		void stop() {
			if (!this.servers.isEmpty()) {
				this.standby.close();
				this.servers.forEach(DatabaseServer::close);
			}
		}

		@BeforeEach
		void createProcess() {
			this.hub = UUID.randomUUID().toString();
			store(pool()).take(this.hub,
					List.of(new TakeRequest("a", 1, 1, 1, "node", new byte[0], TakeCause.STARTED)));
		}

		@AfterEach
		void close() throws Exception {
			this.standby.release();
			while (!this.resources.isEmpty()) {
				this.resources.pop().close();
			}
		}

		String url() {
			return this.servers.getFirst().url();
		}

		HikariDataSource pool() {
			HikariDataSource pool = new HikariDataSource();
			pool.setJdbcUrl(url());
			pool.setMinimumIdle(0);
			this.resources.push(pool);
			return pool;
		}

		ClusterTables tables(DataSource pool) {
			ClusterTables tables = new ClusterTables(pool,
					new StoreProperties.Jdbc(StoreProperties.SchemaInitialization.ALWAYS, "PROCESSHUB_"), this.hub,
					false);
			this.resources.push(tables);
			return tables;
		}

		boolean remove(ProcessStore store) {
			store.remove(this.hub, List.of(new RemoveRequest("a", 1, 0, 0)));
			return true;
		}

		CompletionStage<Boolean> send(ProcessStore store, PlatformTransactionManager manager, String key) {
			return new TransactionTemplate(manager).execute(
					(status) -> Objects.requireNonNull(store.messages().transaction()).add(this.hub, message(key)));
		}

		static ProcessStore store(DataSource pool) {
			return new JdbcProcessStore(pool, pool, "PROCESSHUB_", Clock.systemUTC());
		}

		static StateSave save(long revision) {
			return new StateSave("a", 1, revision, new StoredState(1, new byte[1], null));
		}

		static NewMessage message(String key) {
			return new NewMessage("a", key, "Text", new byte[1], Instant.EPOCH, null);
		}

	}

}
