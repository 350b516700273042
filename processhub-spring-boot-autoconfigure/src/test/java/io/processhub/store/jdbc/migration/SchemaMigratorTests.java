/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import io.processhub.store.jdbc.Dialect;
import io.processhub.testing.TestTables;
import io.processhub.testing.transaction.TransactionSetup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Tests for {@link SchemaMigrator} and its scripts.
 */
class SchemaMigratorTests {

	private static final Clock CLOCK = Clock.fixed(Instant.parse("2027-01-01T00:00:00Z"), ZoneOffset.UTC);

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	@Nested
	@Tag("integration")
	class H2 extends Contract {

		H2() {
			super(TransactionSetup.H2_JDBC);
		}

	}

	@Nested
	@Tag("database")
	@Tag("slow")
	class Postgresql extends Contract {

		Postgresql() {
			super(TransactionSetup.POSTGRESQL_JDBC);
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

	@Nested
	@Tag("database")
	@Tag("slow")
	class Mariadb extends Contract {

		Mariadb() {
			super(TransactionSetup.MARIADB_JDBC);
		}

	}

	@Nested
	@Tag("database")
	@Tag("slow")
	@Tag("extended")
	class Mysql extends Contract {

		Mysql() {
			super(TransactionSetup.MYSQL_JDBC);
		}

	}

	abstract static class Contract {

		private final TransactionSetup setup;

		private DataSource database;

		private JdbcTemplate jdbc;

		Contract(TransactionSetup setup) {
			this.setup = setup;
		}

		@BeforeEach
		void useNewDatabase() {
			this.jdbc = this.setup.createDatabase().jdbc();
			this.database = Objects.requireNonNull(this.jdbc.getDataSource());
		}

		@Test
		void currentTablesAreCheckedWithOneQuery() {
			migrator(this.database).migrate("shop");
			List<String> statements = new CopyOnWriteArrayList<>();
			assertThat(migrator(new ObservedDataSource(this.database, (sql, connection) -> statements.add(sql)))
				.isReady("shop")).isTrue();
			assertThat(statements).singleElement().asString().startsWith("SELECT").doesNotContain("FOR UPDATE");
		}

		@Test
		void ownerOfOldTablesIsKeptAndKeepsOtherApplicationsFromMigrating() {
			createOld();
			assertThatExceptionOfType(SchemaException.class).isThrownBy(() -> migrator(this.database).migrate("bank"))
				.withMessageContaining("of the application 'shöp', but this is 'bank'");
			assertThat(state().version()).isOne();
			migrator(this.database).migrate(null);
			assertThat(state().application()).isEqualTo("shöp");
			assertThat(this.jdbc.queryForList("SELECT * FROM PROCESSHUB_PROCESS")).isEmpty();
		}

		@Test
		void missingScriptsAreNamedAndNotRun() {
			createOld();
			assertThatExceptionOfType(SchemaException.class).isThrownBy(() -> migrator(this.database).convert(null))
				.withMessageContainingAll("schema version 1", "R__processhub_002_owner.sql",
						"classpath:io/processhub/store/jdbc/migration/")
				.withMessageNotContaining("R__processhub_001");
			assertThat(state().version()).isOne();
			Scripts.runAll(this.database);
			assertThat(migrator(this.database).isReady(null)).isFalse();
			migrator(this.database).convert(null);
			assertThat(migrator(this.database).isReady(null)).isTrue();
		}

		@Test
		void firstStartNeedsOnlyThePrivilegesOnRowsAndNamesAMissingOne() {
			assumeFalse(this.setup.isPooled(), "PgBouncer looks up users in another database");
			createOld();
			Scripts.runAll(this.database);
			String user = "u" + UUID.randomUUID().toString().substring(0, 8);
			String account = isInnodb() ? user + "@'127.0.0.1'" : user;
			this.jdbc.execute("CREATE USER " + account + (isInnodb() ? " IDENTIFIED BY" : " PASSWORD") + " 'secret'");
			List<String> tables = Objects.requireNonNull(this.jdbc.execute(TableDump::tables));
			assertThat(tables).as("the tables that are checked, and the schema table")
				.hasSize(PrivilegeCheck.TABLES.size() + 1);
			tables.forEach((table) -> this.jdbc
				.execute("GRANT SELECT, INSERT, UPDATE, DELETE ON " + table + " TO " + account));
			String url = ((DriverManagerDataSource) this.database).getUrl()
				.replaceAll("user=\\w+&?|;DB_CLOSE_DELAY=-1", "");
			SchemaMigrator migrator = migrator(new DriverManagerDataSource(url, user, "secret"));
			for (String privilege : List.of("SELECT", "INSERT", "UPDATE", "DELETE")) {
				this.jdbc.execute("REVOKE " + privilege + " ON PROCESSHUB_NODE FROM " + account);
				assertThatExceptionOfType(SchemaException.class).isThrownBy(() -> migrator.convert(null))
					.withMessageContainingAll("PROCESSHUB_NODE", "Grant SELECT, INSERT, UPDATE and DELETE");
				this.jdbc.execute("GRANT " + privilege + " ON PROCESSHUB_NODE TO " + account);
			}
			migrator.convert(null);
			assertThat(migrator.isReady(null)).isTrue();
		}

		@Test
		void tablesOfALaterReleaseAreRefused() {
			migrator(this.database).migrate(null);
			this.jdbc.update("UPDATE PROCESSHUB_SCHEMA SET VERSION = VERSION + 1");
			assertThatExceptionOfType(SchemaException.class).isThrownBy(() -> migrator(this.database).isReady(null))
				.withMessageContaining("supports only version " + Migration.latestVersion())
				.withMessageContaining("Deploy the release that has migrated the tables");
		}

		@Test
		void scriptsDoNothingOnCurrentTablesThatAreInUse() {
			migrator(this.database).migrate("shop");
			registerNode();
			TableDump before = TableDump.of(this.database);
			for (Migration migration : Migration.values()) {
				Scripts.runUpTo(this.database, migration.version());
				assertThat(TableDump.of(this.database)).as(migration.scriptName()).isEqualTo(before);
			}
		}

		@Test
		void creationContinuesAfterEveryStatement() {
			migrator(this.database).migrate(null);
			TableDump expected = TableDump.of(this.database);
			useNewDatabase();
			assertThat(InterruptedMigration.run(this.database, CLOCK)).isGreaterThan(2 * Migration.latestVersion());
			assertThat(TableDump.of(this.database)).isEqualTo(expected);
		}

		@Test
		void nodesThatStartTogetherMigrateOnceAndAllFindCurrentTables() throws Exception {
			List<String> statements = new CopyOnWriteArrayList<>();
			SchemaMigrator migrator = migrator(
					new ObservedDataSource(this.database, (sql, connection) -> statements.add(sql)));
			Callable<Boolean> node = () -> {
				migrator.migrate("shop");
				return state().isCurrent();
			};
			try (ExecutorService nodes = Executors.newCachedThreadPool()) {
				for (Future<Boolean> start : nodes.invokeAll(List.of(node, node, node, node))) {
					assertThat(start.get()).isTrue();
				}
			}
			assertThat(statements).filteredOn((sql) -> sql.contains("SET DATA_VERSION"))
				.hasSize(Migration.latestVersion());
			assertThat(state().lock()).isNull();
		}

		@Test
		void stalledNodeDoesNotConvertAfterAnotherHasTakenOver() {
			assumeTrue(this.setup.isEmbedded() || this.setup.isPostgresql(), "A named lock prevents the takeover");
			Scripts.runAll(this.database);
			List<String> conversions = new CopyOnWriteArrayList<>();
			migrator(new ObservedDataSource(this.database, (sql, connection) -> {
				if (sql.contains("SET DATA_VERSION")) {
					conversions.add(sql);
				}
				if (sql.equals(ObservedDataSource.COMMIT) && !conversions.isEmpty()) {
					migrator(this.database, new MigrationRun.Limits(Duration.ZERO, 1)).migrate(null);
				}
			})).migrate(null);
			assertThat(conversions).hasSize(1);
			assertThat(state().isCurrent()).isTrue();
		}

		@Test
		void runningOldNodePreventsTheMigration() {
			createOld();
			registerNode();
			DataSource withHeartbeats = new ObservedDataSource(this.database, (sql, connection) -> {
				if (sql.equals(ObservedDataSource.COMMIT)) {
					this.jdbc.update(
							"UPDATE PROCESSHUB_NODE SET HEARTBEAT_AT = " + Dialect.of(this.jdbc).currentTimeMillis());
				}
			});
			assertThatExceptionOfType(SchemaException.class).isThrownBy(() -> migrator(withHeartbeats).migrate(null))
				.withMessageContaining("are using them: old-1")
				.withMessageContaining("Stop all nodes");
			assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> Scripts.runAll(withHeartbeats))
				.havingRootCause()
				.withMessageContaining("Stop all nodes of the previous ProcessHub release first");
			assertThat(state().version()).isOne();
			assertThat(this.jdbc.queryForList("SELECT * FROM PROCESSHUB_PROCESS")).hasSize(2);
		}

		@Test
		void statementsOfAnOldNodeFailOnTheNewTables() {
			List<String> statements = List.of(
					"INSERT INTO PROCESSHUB_PROCESS (PROCESS_ID, HUB_ID, SLOT, PHASE, INCARNATION, EPOCH, REVISION, NODE_NAME, "
							+ "FORMAT, SPEC, STATE_VERSION, CHANGED_AT) VALUES (' application', ' application', 0, 3, 0, 0, 0, '', 1, '', 0, 0)",
					"UPDATE PROCESSHUB_PROCESS SET REVISION = 1, CHANGED_AT = 1 WHERE PROCESS_ID = 'a' AND PHASE = 0 AND EPOCH = 1",
					"INSERT INTO PROCESSHUB_MESSAGE (HUB_ID, PROCESS_ID, PHASE, NAME, SENT_AT, FORMAT, ATTEMPTS) "
							+ "VALUES ('default', 'a', 3, 'Text', 0, 1, 0)",
					"UPDATE PROCESSHUB_MESSAGE SET PHASE = 2, ATTEMPTS = 1, DUE_AT = NULL WHERE ID = 0");
			TestTables.createOld(this.database);
			statements.forEach(this.jdbc::update);
			migrator(this.database).migrate(null);
			assertThat(statements).allSatisfy((statement) -> assertThatExceptionOfType(BadSqlGrammarException.class)
				.isThrownBy(() -> this.jdbc.update(statement)));
		}

		@Test
		void killedOldNodeDelaysTheMigrationUntilItsHeartbeatIsStale() {
			createOld();
			registerNode();
			this.jdbc.update("UPDATE PROCESSHUB_NODE SET HEARTBEAT_AT = HEARTBEAT_AT - 4000");
			migrator(this.database).migrate(null);
			assertThat(state().isCurrent()).isTrue();
		}

		@Test
		void lockedTableFailsTheMigrationInsteadOfBlockingItsQueries() throws SQLException {
			createOld();
			try (Connection report = this.database.getConnection(); Statement statement = report.createStatement()) {
				report.setAutoCommit(false);
				statement.execute("SELECT * FROM PROCESSHUB_PROCESS FOR UPDATE");
				CompletableFuture<Void> migration = CompletableFuture.runAsync(
						() -> migrator(this.database, new MigrationRun.Limits(TIMEOUT, 1)).migrate(null),
						(task) -> new Thread(task).start());
				assertThat(migration).failsWithin(TIMEOUT)
					.withThrowableThat()
					.withMessageContaining("another session keeps one of them locked");
				report.rollback();
			}
			migrator(this.database).migrate(null);
			assertThat(state().isCurrent()).isTrue();
		}

		@Test
		@ExtendWith(OutputCaptureExtension.class)
		void stepIsRetriedWhenItsTableIsNoLongerLocked(CapturedOutput output) throws SQLException {
			createOld();
			try (Connection report = this.database.getConnection(); Statement statement = report.createStatement()) {
				report.setAutoCommit(false);
				statement.execute("SELECT * FROM PROCESSHUB_PROCESS FOR UPDATE");
				CompletableFuture<Void> migration = CompletableFuture
					.runAsync(() -> migrator(this.database).migrate(null), (task) -> new Thread(task).start());
				await().atMost(TIMEOUT).until(() -> output.toString().contains("is waiting for a lock"));
				report.rollback();
				assertThat(migration).succeedsWithin(TIMEOUT);
			}
			assertThat(state().isCurrent()).isTrue();
		}

		@Test
		void onlyConnectionOfAPoolGetsItsSettingsBack() {
			assumeFalse(this.setup.isPooled(), "The sessions of PgBouncer are shared");
			this.jdbc.execute("CREATE SCHEMA IF NOT EXISTS shop");
			try (HikariDataSource pool = new HikariDataSource()) {
				pool.setDataSource(this.database);
				pool.setMaximumPoolSize(1);
				pool.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
				pool.setConnectionInitSql(isInnodb() ? "SET sql_safe_updates = 1" : null);
				String settings = isInnodb() ? "SELECT DATABASE(), @@sql_safe_updates, @@lock_wait_timeout"
						: "SELECT CURRENT_SCHEMA, "
								+ (this.setup.isEmbedded() ? "LOCK_TIMEOUT()" : "CURRENT_SETTING('lock_timeout')");
				Object before = new JdbcTemplate(pool).queryForMap(settings);
				new SchemaMigrator(pool, "shop.hub_", CLOCK).migrate("shop");
				assertThat(new JdbcTemplate(pool).queryForMap(settings)).isEqualTo(before);
			}
			assertThat(SchemaState.read(this.jdbc, "shop.hub_").isCurrent()).isTrue();
			assertThat(this.jdbc.execute(TableDump::tables)).isEmpty();
		}

		private boolean isInnodb() {
			return !this.setup.isEmbedded() && !this.setup.isPostgresql();
		}

		private void createOld() {
			TestTables.createOld(this.database);
			Stream.of(" application", " transaction")
				.forEach((id) -> this.jdbc.update(
						"INSERT INTO PROCESSHUB_PROCESS VALUES (?, ?, 0, 3, 0, 0, 0, '', 1, ?, 0, NULL, NULL, NULL, 0)",
						id, id, "shöp".getBytes(StandardCharsets.UTF_8)));
		}

		private void registerNode() {
			this.jdbc.update("INSERT INTO PROCESSHUB_NODE VALUES ('c', '1', 'old-1', '', 10, '5', NULL, TRUE, 0, %s)"
				.formatted(Dialect.of(this.jdbc).currentTimeMillis()));
		}

		private SchemaState state() {
			return SchemaState.read(this.jdbc, "PROCESSHUB_");
		}

		private static SchemaMigrator migrator(DataSource database) {
			return migrator(database, MigrationRun.Limits.DEFAULT);
		}

		private static SchemaMigrator migrator(DataSource database, MigrationRun.Limits limits) {
			return new SchemaMigrator(database, "PROCESSHUB_", CLOCK, limits);
		}

	}

}
