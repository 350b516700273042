/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import io.processhub.store.EntryVersion;
import io.processhub.store.NewMessage;
import io.processhub.store.ProcessStore;
import io.processhub.store.StateCommit;
import io.processhub.store.StateSave;
import io.processhub.store.StoredState;
import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;
import io.processhub.store.TakeResult;
import io.processhub.store.jdbc.JdbcProcessStore;
import io.processhub.testing.DatabaseServer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.assertj.core.api.Assertions.entry;

/**
 * Tests for the store on a PostgreSQL that is deployed with a standby or a pooler.
 */
@Tag("database")
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PostgresqlDeploymentTests {

	private static final String HUB = "shop";

	private static final String RECORD_SETTINGS = """
			CREATE TABLE SETTINGS (ISOLATION TEXT, IDLE TEXT);
			CREATE FUNCTION RECORD_SETTINGS() RETURNS TRIGGER LANGUAGE plpgsql AS 'BEGIN
				INSERT INTO SETTINGS VALUES (CURRENT_SETTING(''transaction_isolation''),
					CURRENT_SETTING(''idle_in_transaction_session_timeout''));
				RETURN NULL;
			END';
			CREATE TRIGGER RECORDED AFTER INSERT OR UPDATE ON PROCESSHUB_PROCESS
				FOR EACH ROW EXECUTE FUNCTION RECORD_SETTINGS()""";

	private final List<AutoCloseable> servers = new ArrayList<>();

	private DatabaseServer primary;

	private DatabaseServer standby;

	@BeforeAll
	void start() {
		this.primary = DatabaseServer.postgresql();
		this.servers.add(this.primary);
		application(direct(this.primary), "PROCESSHUB_").run((context) -> assertThat(context).hasNotFailed());
		this.standby = this.primary.standby();
		this.servers.add(0, this.standby);
		jdbc(this.standby).execute("SELECT PG_WAL_REPLAY_PAUSE()");
	}

	@AfterAll
	void stop() throws Exception {
		for (AutoCloseable server : this.servers) {
			server.close();
		}
	}

	@Test
	void poolLeavesAStandbyThatTheAddressHasLedTo() {
		DriverManagerDataSource address = direct(this.primary);
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setDataSource(address);
			application(pool, "PROCESSHUB_").run((context) -> {
				ProcessStore store = context.getBean(ProcessStore.class);
				address.setUrl(this.standby.url());
				assertThatRuntimeException().isThrownBy(() -> take(store, 1, "moved"))
					.withStackTraceContaining("read-only transaction");
				assertThatRuntimeException().as("a standby must not confirm ownership")
					.isThrownBy(() -> store.runningEpochs(HUB, List.of("moved")))
					.withStackTraceContaining("read-only transaction");
				address.setUrl(this.primary.url());
				Awaitility.await().ignoreExceptions().until(() -> take(store, 1, "moved").get(0).created());
			});
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "read committed", "serializable" })
	void settingsDoNotOutliveATransactionBehindPgbouncer(String isolation) {
		String database = isolation.replace(' ', '_');
		jdbc(this.primary).execute("CREATE DATABASE " + database);
		jdbc(this.primary)
			.execute("ALTER DATABASE %s SET default_transaction_isolation = '%s'".formatted(database, isolation));
		// With one server connection, all clients share a session
		try (DatabaseServer pgbouncer = this.primary.pgbouncer("default_pool_size=1");
				HikariDataSource pool = pool(pgbouncer.url().replace("/postgres?", "/" + database + "?"))) {
			JdbcTemplate jdbc = new JdbcTemplate(pool);
			String session = "SELECT NAME || '=' || SETTING FROM PG_SETTINGS WHERE NAME NOT LIKE 'plpgsql.%'";
			List<String> before = jdbc.queryForList(session, String.class);
			application(pool, "PROCESSHUB_").run((context) -> {
				jdbc.execute(RECORD_SETTINGS);
				ProcessStore store = context.getBean(ProcessStore.class);
				take(store, 1, "pooled");
				assertThat(store.save(HUB, List.of(state("pooled", 1)))).containsExactly(true);
				assertThat(store.runningEpochs(HUB, List.of("pooled"))).containsOnly(entry("pooled", 1L));
				store.messages()
					.add(HUB, List.of(new NewMessage("pooled", null, "Text", new byte[1], Instant.EPOCH, null)));
				assertThat(store.messages().read(HUB, List.of("pooled"), 1)).containsOnlyKeys("pooled");
				assertThat(jdbc.queryForList("SELECT ISOLATION || ', ' || IDLE FROM SETTINGS", String.class))
					.containsExactly("read committed, 20s", "read committed, 20s");
				assertThat(jdbc.queryForList(session, String.class)).isEqualTo(before);
			});
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void storeUsesThePrimaryOfARoutingDataSource(boolean hikari) {
		try (HikariDataSource writer = pool(this.primary.url()); HikariDataSource reader = pool(this.standby.url())) {
			application(routing(hikari ? writer : direct(this.primary), reader), "ROUTED_" + hikari + "_")
				.run((context) -> {
					ProcessStore store = context.getBean(ProcessStore.class);
					take(store, 1, "routed");
					assertThat(store.runningEpochs(HUB, List.of("routed"))).containsOnly(entry("routed", 1L));
					DataSource application = context.getBean(DataSource.class);
					new TransactionTemplate(new JdbcTransactionManager(application)).executeWithoutResult(
							(status) -> assertThat(store.transaction().save(HUB, state("routed", 1))).isTrue());
					assertThat(store.state(HUB, "routed").state()).containsExactly(1);
					assertThat(
							new JdbcTemplate(application).queryForObject("SELECT PG_IS_IN_RECOVERY()", Boolean.class))
						.as("the routing of the application")
						.isTrue();
				});
		}
	}

	@Test
	void startFailsIfReadWriteTransactionsAreRoutedToAStandby() {
		application(routing(direct(this.standby), direct(this.primary)), "PROCESSHUB_")
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining("cannot write to the database that the routing DataSource chooses")
				.hasStackTraceContaining("read-only transaction"));
	}

	@Test
	void promotedStandbyRejectsTheSavesThatFollowLostOnes() {
		DriverManagerDataSource address = direct(this.primary);
		ProcessStore store = new JdbcProcessStore(address, address, "PROCESSHUB_", Clock.systemUTC());
		take(store, 1, "intact", "saved", "handled", "joined");
		store.save(HUB, List.of(state("intact", 1)));
		try (DatabaseServer promoted = this.primary.standby()) {
			JdbcTemplate jdbc = jdbc(promoted);
			jdbc.execute("ALTER SYSTEM SET primary_conninfo = ''");
			jdbc.execute("SELECT PG_RELOAD_CONF()");
			Awaitility.await().until(() -> jdbc.queryForList("SELECT PID FROM PG_STAT_WAL_RECEIVER"), List::isEmpty);
			take(store, 1, "created");
			store.save(HUB, List.of(state("saved", 1), state("created", 1)));
			store.messages().save(HUB, List.of(new StateCommit(state("handled", 1), List.of())));
			TransactionTemplate transaction = new TransactionTemplate(new JdbcTransactionManager(address));
			transaction.executeWithoutResult((status) -> store.transaction().save(HUB, state("joined", 1)));
			jdbc.execute("SELECT PG_PROMOTE()");
			address.setUrl(promoted.url());
			assertThat(store.save(HUB, List.of(next("intact"), next("saved"), next("created")))).containsExactly(true,
					false, false);
			assertThat(store.messages().save(HUB, List.of(new StateCommit(next("handled"), List.of()))))
				.containsExactly(false);
			transaction
				.executeWithoutResult((status) -> assertThat(store.transaction().save(HUB, next("joined"))).isFalse());
			assertThat(store.versions(HUB, List.of("saved", "handled", "joined", "created")).values())
				.extracting(EntryVersion::revision)
				.containsExactly(0L, 0L, 0L);
		}
	}

	private static StateSave next(String id) {
		StateSave save = state(id, 2);
		return new StateSave(id, save.epoch(), save.revision(), save.state(), 1);
	}

	private static ApplicationContextRunner application(DataSource database, String prefix) {
		return new ApplicationContextRunner().withBean(DataSource.class, () -> new DelegatingDataSource(database))
			.withConfiguration(AutoConfigurations.of(ProcessStoreAutoConfiguration.class))
			.withPropertyValues("processhub.store.type=jdbc", "processhub.store.jdbc.initialize-schema=always",
					"processhub.store.jdbc.table-prefix=" + prefix);
	}

	/**
	 * Return a data source that sends only read-write transactions to the writer.
	 */
	private static DataSource routing(DataSource writer, DataSource reader) {
		AbstractRoutingDataSource router = new AbstractRoutingDataSource() {

			@Override
			protected Object determineCurrentLookupKey() {
				return TransactionSynchronizationManager.isActualTransactionActive()
						&& !TransactionSynchronizationManager.isCurrentTransactionReadOnly();
			}

		};
		router.setTargetDataSources(Map.of(true, writer, false, reader));
		router.afterPropertiesSet();
		return new LazyConnectionDataSourceProxy(router);
	}

	private static HikariDataSource pool(String url) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(url);
		pool.setMaximumPoolSize(2);
		return pool;
	}

	private static DriverManagerDataSource direct(DatabaseServer server) {
		return new DriverManagerDataSource(server.url());
	}

	private static JdbcTemplate jdbc(DatabaseServer server) {
		return new JdbcTemplate(direct(server));
	}

	private static List<TakeResult> take(ProcessStore store, long epoch, String... ids) {
		return store.take(HUB,
				Stream.of(ids)
					.map((id) -> new TakeRequest(id, 7, 1, epoch, "node", new byte[0], TakeCause.STARTED))
					.toList());
	}

	private static StateSave state(String id, int revision) {
		return new StateSave(id, 1, revision, new StoredState(1, new byte[] { (byte) revision }, null));
	}

}
