/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.io.IOException;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import io.processhub.autoconfigure.StoreProperties;
import io.processhub.cluster.MemberListStore;
import io.processhub.cluster.MemberListStore.Entry;
import io.processhub.cluster.NodeTable;
import io.processhub.cluster.NodeTable.Node;
import io.processhub.cluster.NodeTable.Row;
import io.processhub.store.jdbc.migration.SchemaMigrator;
import io.processhub.testing.TcpProxy;
import io.processhub.testing.TestTables;
import io.processhub.testing.transaction.DatabaseRelay;
import io.processhub.testing.transaction.DatabaseRelay.Moment;
import io.processhub.testing.transaction.TestDatabase;
import io.processhub.testing.transaction.TransactionSetup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Tests for {@link ClusterTables} and the tables that it opens, on each database.
 */
class ClusterTablesTests {

	private static final Duration LONG = Duration.ofSeconds(30);

	private static final Node NODE = new Node("b", "pod-\u017e", List.of(), 10, "5.5.0", null, false);

	private static <T> T join(CompletionStage<T> stage) {
		return stage.toCompletableFuture().join();
	}

	@Nested
	class H2 extends Contract {

		H2() {
			super(TransactionSetup.H2_JDBC);
		}

	}

	@Nested
	@Tag("database")
	@Tag("slow")
	class Postgresql extends ServerContract {

		Postgresql() {
			super(TransactionSetup.POSTGRESQL_JDBC);
		}

		@Test
		void statementThatWaitsForALockDoesNotStayOnTheServer() throws SQLException {
			MemberListStore lists = listsWithVersionOne(pool());
			try (Connection other = pool().getConnection(); Statement statement = other.createStatement()) {
				statement.execute("LOCK TABLE PROCESSHUB_MEMBER_LIST");
				assertThat(lists.heartbeat("hub", 1)).failsWithin(LONG);
				Awaitility.await()
					.atMost(LONG)
					.until(() -> this.database.jdbc()
						.queryForList(
								"SELECT PID FROM PG_STAT_ACTIVITY WHERE DATNAME = CURRENT_DATABASE() AND WAIT_EVENT_TYPE = 'Lock'")
						.isEmpty());
			}
		}

	}

	@Nested
	@Tag("database")
	@Tag("slow")
	class Mariadb extends ServerContract {

		Mariadb() {
			super(TransactionSetup.MARIADB_JDBC);
		}

	}

	@Nested
	@Tag("database")
	@Tag("slow")
	@Tag("extended")
	class Mysql extends ServerContract {

		Mysql() {
			super(TransactionSetup.MYSQL_JDBC);
		}

	}

	@Nested
	@Tag("database")
	@Tag("slow")
	@Tag("extended")
	class Pgbouncer extends Contract {

		Pgbouncer() {
			super(TransactionSetup.PGBOUNCER_JDBC);
		}

	}

	@TestInstance(TestInstance.Lifecycle.PER_CLASS)
	abstract static class Contract {

		final TransactionSetup setup;

		final Deque<AutoCloseable> resources = new ConcurrentLinkedDeque<>();

		TestDatabase database;

		private String cluster;

		Contract(TransactionSetup setup) {
			this.setup = setup;
		}

		@BeforeAll
		void createDatabase() {
			this.database = this.setup.createDatabase();
			TestTables.create(this.database.dataSource());
		}

		@BeforeEach
		void useNewCluster() {
			this.cluster = "cluster-" + UUID.randomUUID();
		}

		@AfterEach
		void close() throws Exception {
			while (!this.resources.isEmpty()) {
				this.resources.pop().close();
			}
		}

		@Test
		void updatedRowKeepsItsStartTimeAndItsPlace() {
			NodeTable nodes = tables(pool()).openNodeTable();
			nodes.register(NODE);
			this.database.jdbc().update("UPDATE PROCESSHUB_NODE SET STARTED_AT = 5, HEARTBEAT_AT = 5");
			Node younger = new Node("a", "other", List.of("10.0.0.2:5701"), 9, "5.7.0", null, true);
			nodes.register(younger);
			assertThat(nodes.list()).extracting(Row::node).containsExactly(NODE, younger);
			Node joined = new Node("b", "pod", List.of("10.0.0.1:5701", "[fd00::1]:5701"), 10, "5.5.0",
					"A\n".repeat(2000), true);
			nodes.register(joined);
			assertThat(nodes.list()).extracting(Row::node).containsExactly(joined, younger);
			assertThat(nodes.list().get(0).startedAt()).isEqualTo(Instant.ofEpochMilli(5));
			assertThat(nodes.list().get(0).age()).isLessThan(LONG);
			nodes.remove("b");
			assertThat(nodes.heartbeat("b")).isFalse();
			assertThat(nodes.list()).extracting(Row::node).containsExactly(younger);
		}

		@ParameterizedTest
		@ValueSource(ints = { -600_000, 600_000 })
		void rowIsStaleUntilItsNextHeartbeatInWhicheverDirectionTheClockHasMoved(int millis) {
			NodeTable nodes = tables(pool()).openNodeTable();
			nodes.register(NODE);
			shiftHeartbeats("NODE", millis);
			assertThat(nodes.list().get(0).age()).isCloseTo(Duration.ofMinutes(10), LONG);
			assertThat(nodes.heartbeat("b")).isTrue();
			assertThat(nodes.removeIfStale("b", LONG)).isFalse();
			shiftHeartbeats("NODE", millis);
			assertThat(nodes.removeIfStale("b", LONG)).isTrue();
			assertThat(nodes.list()).isEmpty();
		}

		@Test
		void clustersAndHubsDoNotShareRows() {
			NodeTable nodes = tables(pool()).openNodeTable();
			nodes.register(NODE);
			assertThat(join(listsWithVersionOne(pool()).read("HUB"))).isEqualTo(Entry.NONE);
			this.cluster = this.cluster.toUpperCase(Locale.ROOT);
			NodeTable others = tables(pool()).openNodeTable();
			assertThat(others.list()).isEmpty();
			others.remove("b");
			assertThat(nodes.list()).hasSize(1);
			assertThat(join(lists(pool()).read("hub"))).isEqualTo(Entry.NONE);
		}

		@Test
		void otherClustersExcludeThoseOfTestContexts() {
			new SchemaMigrator(pool(), "SHARED_", Clock.systemUTC()).migrate(null);
			String first = this.cluster;
			tables(pool(), "SHARED_").openNodeTable().register(NODE);
			this.cluster = "test-" + UUID.randomUUID();
			NodeTable generated = tables(pool(), "SHARED_").openNodeTable();
			generated.register(NODE);
			assertThat(generated.otherClusters()).isEmpty();
			useNewCluster();
			NodeTable nodes = tables(pool(), "SHARED_").openNodeTable();
			nodes.register(NODE);
			assertThat(nodes.otherClusters()).containsOnlyKeys(first);
			assertThat(nodes.otherClusters().get(first)).extracting(Row::node).containsExactly(NODE);
		}

		@Test
		void onlyTheCurrentVersionRenewsOrReplacesAList() {
			MemberListStore lists = listsWithVersionOne(pool());
			shiftHeartbeats("MEMBER_LIST", -600_000);
			assertThat(join(lists.heartbeat("hub", 2))).isFalse();
			assertThat(join(lists.replace("hub", 2, 3, "x"))).isFalse();
			assertThat(join(lists.replace("other", 1, 2, "x"))).isFalse();
			assertThat(join(lists.read("hub")).age()).isGreaterThan(LONG);
			assertThat(join(lists.heartbeat("hub", 1))).isTrue();
			assertThat(join(lists.read("hub")).age()).isLessThan(LONG);
			shiftHeartbeats("MEMBER_LIST", -600_000);
			assertThat(join(lists.replace("hub", 1, Long.MAX_VALUE, ""))).isTrue();
			Entry entry = join(lists.read("hub"));
			assertThat(entry).extracting(Entry::version, Entry::members).containsExactly(Long.MAX_VALUE, "");
			assertThat(entry.age()).isLessThan(LONG);
		}

		@Test
		void longListComesBackUnchanged() {
			MemberListStore lists = lists(pool());
			String members = "node-\ud83d\ude00'\\\n ".repeat(10_000);
			join(lists.replace("hub", 0, 1, members));
			assertThat(join(lists.read("hub")).members()).isEqualTo(members);
		}

		@Test
		void oneOfSeveralCompetingReplacementsWins() {
			String serializable = isInnodb() ? "SET SESSION TRANSACTION ISOLATION LEVEL SERIALIZABLE"
					: "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL SERIALIZABLE";
			List<MemberListStore> nodes = List.of(lists(pool()), lists(pool()), lists(poolWith(serializable)));
			for (int round = 0; round < 20; round++) {
				String hub = "hub-" + round / 2;
				long expected = round % 2;
				List<CompletionStage<Boolean>> requests = IntStream.range(0, 3)
					.mapToObj((node) -> nodes.get(node).replace(hub, expected, expected + 1, "node-" + node))
					.toList();
				List<Boolean> results = requests.stream().map(ClusterTablesTests::join).toList();
				assertThat(results).containsOnlyOnce(true);
				assertThat(join(nodes.get(0).read(hub)).members()).isEqualTo("node-" + results.indexOf(true));
			}
		}

		@ParameterizedTest
		@ValueSource(strings = { "+01:00", "+02:00", "-09:30" })
		void timesDoNotDependOnTheTimeZoneOfTheSession(String offset) {
			NodeTable nodes = tables(
					poolWith((isInnodb() ? "SET time_zone = '%s'" : "SET TIME ZONE '%s'").formatted(offset)))
				.openNodeTable();
			nodes.register(NODE);
			assertThat(Duration.between(nodes.list().get(0).startedAt(), Instant.now()).abs()).isLessThan(LONG);
		}

		@ParameterizedTest
		@ValueSource(booleans = { true, false })
		void exhaustedPoolOfTheApplicationDelaysNoRequest(boolean plainHikari) throws SQLException {
			HikariDataSource pool = configure(plainHikari ? new HikariDataSource() : new HikariDataSource() {
			});
			pool.setMaximumPoolSize(plainHikari ? 1 : 2);
			MemberListStore lists = lists(pool);
			this.resources.push(pool.getConnection());
			assertThat(join(lists.replace("hub", 0, 1, "a"))).isTrue();
			assertThat(join(lists(pool()).read("hub")).members()).isEqualTo("a");
		}

		@Test
		void poolThatIsConfiguredWithADataSourceIsSupported() {
			HikariDataSource pool = pool();
			pool.setDataSource(this.database.jdbc().getDataSource());
			assertThat(join(listsWithVersionOne(pool).heartbeat("hub", 1))).isTrue();
		}

		private void shiftHeartbeats(String table, int millis) {
			this.database.jdbc().update("UPDATE PROCESSHUB_" + table + " SET HEARTBEAT_AT = HEARTBEAT_AT + ?", millis);
		}

		boolean isInnodb() {
			return !this.setup.isEmbedded() && !this.setup.isPostgresql();
		}

		HikariDataSource pool() {
			return configure(new HikariDataSource());
		}

		HikariDataSource poolWith(String initSql) {
			HikariDataSource pool = pool();
			pool.setConnectionInitSql(initSql);
			return pool;
		}

		private HikariDataSource configure(HikariDataSource pool) {
			pool.setJdbcUrl(this.database.url());
			pool.setUsername(this.setup.isEmbedded() ? "sa" : null);
			pool.setPassword(this.setup.isEmbedded() ? "" : null);
			pool.setMaximumPoolSize(1);
			pool.setAutoCommit(false);
			pool.setIsolateInternalQueries(true);
			this.resources.push(pool);
			return pool;
		}

		MemberListStore listsWithVersionOne(DataSource pool) {
			MemberListStore lists = lists(pool);
			assertThat(join(lists.replace("hub", 0, 1, "a"))).isTrue();
			return lists;
		}

		MemberListStore lists(DataSource pool) {
			return tables(pool).memberLists("hub");
		}

		ClusterTables tables(DataSource pool) {
			return tables(pool, "PROCESSHUB_");
		}

		private ClusterTables tables(DataSource pool, String prefix) {
			ClusterTables tables = new ClusterTables(pool,
					new StoreProperties.Jdbc(StoreProperties.SchemaInitialization.ALWAYS, prefix), this.cluster, false);
			this.resources.push(tables);
			return tables;
		}

	}

	abstract static class ServerContract extends Contract {

		ServerContract(TransactionSetup setup) {
			super(setup);
		}

		@Test
		void tablesWorkIfTheServerRequiresAKeyInEachUpdate() {
			assumeTrue(isInnodb());
			HikariDataSource pool = poolWith("SET sql_safe_updates = 1");
			NodeTable nodes = tables(pool).openNodeTable();
			nodes.register(NODE);
			assertThat(nodes.heartbeat("b")).isTrue();
			assertThat(nodes.removeIfStale("b", Duration.ZERO)).isTrue();
			assertThat(join(listsWithVersionOne(pool).heartbeat("hub", 1))).isTrue();
		}

		@Test
		void heartbeatsInOneMillisecondFindTheirRowIfTheDriverCountsChangedRows() {
			assumeTrue(isInnodb());
			HikariDataSource pool = poolWith("SET timestamp = 1792891800");
			pool.addDataSourceProperty("useAffectedRows", "true");
			NodeTable nodes = tables(pool).openNodeTable();
			MemberListStore lists = listsWithVersionOne(pool);
			for (int i = 0; i < 3; i++) {
				nodes.register(NODE);
				assertThat(nodes.heartbeat("b")).isTrue();
				assertThat(join(lists.heartbeat("hub", 1))).isTrue();
			}
		}

		@Test
		void repeatedHourAtTheEndOfDaylightSavingTimeIsAnHourLater() {
			assumeTrue(isInnodb(), "The clock of a session cannot be set");
			Instant change = Instant.parse("2026-10-25T01:00:00Z");
			this.database.jdbc()
				.batchUpdate("REPLACE INTO mysql.time_zone VALUES (9999, 'N')",
						"REPLACE INTO mysql.time_zone_name VALUES ('Seasonal', 9999)",
						"REPLACE INTO mysql.time_zone_transition_type VALUES (9999, 0, 7200, 1, 'S'), (9999, 1, 3600, 0, 'W')",
						"REPLACE INTO mysql.time_zone_transition VALUES (9999, 100000, 0), (9999, %d, 1)"
							.formatted(change.getEpochSecond()));
			String clock = "SET time_zone = 'Seasonal', timestamp = ";
			listsWithVersionOne(poolWith(clock + (change.getEpochSecond() - 1800)));
			assertThat(join(lists(poolWith(clock + (change.getEpochSecond() + 1800))).read("hub")).age()).hasHours(1);
		}

		@ParameterizedTest
		@EnumSource
		void replacementOnACutConnectionFailsAndTheNextReadShowsItsOutcome(Moment moment) throws IOException {
			DatabaseRelay relay = new DatabaseRelay(this.database);
			this.resources.push(relay);
			List<Connection> opened = new CopyOnWriteArrayList<>();
			MemberListStore lists = listsWithVersionOne(new DriverManagerDataSource(relay.url()) {

				@Override
				public Connection getConnection() throws SQLException {
					opened.add(0, super.getConnection());
					return opened.get(0);
				}

			});
			relay.cut(new JdbcTemplate(new SingleConnectionDataSource(opened.get(0), true)),
					(request) -> request.contains("MEMBERS"), moment);
			assertThat(lists.replace("hub", 1, 2, "b")).failsWithin(LONG);
			assertThat(join(lists.read("hub")).members()).isEqualTo((moment == Moment.AFTER) ? "b" : "a");
		}

		@Test
		void silentConnectionIsReplaced() {
			int port = URI.create(this.database.url().substring("jdbc:".length())).getPort();
			TcpProxy proxy = new TcpProxy(port);
			HikariDataSource pool = pool();
			this.resources.push(proxy);
			pool.setJdbcUrl(this.database.url().replace(":" + port, ":" + proxy.port()));
			MemberListStore lists = listsWithVersionOne(pool);
			proxy.silence();
			assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> join(lists.heartbeat("hub", 1)));
			assertThat(join(lists.heartbeat("hub", 1))).isTrue();
		}

		@Test
		void readOnlyServerAnswersNoQuery() {
			DriverManagerDataSource dataSource = new DriverManagerDataSource(this.database.url());
			MemberListStore lists = listsWithVersionOne(dataSource);
			dataSource.setUrl(this.database.url() + (this.setup.isPostgresql()
					? "&options=-c%20default_transaction_read_only=on" : "&sessionVariables="
							+ ((this.setup == TransactionSetup.MYSQL_JDBC) ? "transaction" : "tx") + "_read_only=1"));
			// Any failure closes the connection
			assertThat(lists.replace("x".repeat(256), 0, 1, "")).failsWithin(LONG);
			assertThat(lists.read("hub")).failsWithin(LONG)
				.withThrowableThat()
				.withMessageMatching("(?is).*read.only.*");
			dataSource.setUrl(this.database.url());
			assertThat(join(lists.read("hub")).version()).isOne();
		}

	}

}
