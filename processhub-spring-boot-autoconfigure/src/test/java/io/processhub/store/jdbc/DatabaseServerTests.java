/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import io.processhub.store.EntryRefusedException;
import io.processhub.store.HandledMessage;
import io.processhub.store.KeyedMessages;
import io.processhub.store.NewMessage;
import io.processhub.store.ProcessStore;
import io.processhub.store.QueueRead;
import io.processhub.store.RemoveRequest;
import io.processhub.store.StateSave;
import io.processhub.store.StoreRefusedException;
import io.processhub.store.StoredState;
import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;
import io.processhub.testing.DatabaseServer;
import io.processhub.testing.TestTables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@link JdbcProcessStore} on real database servers.
 */
@Tag("database")
@Tag("slow")
class DatabaseServerTests {

	/**
	 * Lets the server refuse each update and delete that does not use a key.
	 */
	private static final String SAFE_UPDATES = "sessionVariables=sql_safe_updates=1";

	@Nested
	class Postgresql extends OnServer {

		@Override
		DatabaseServer start() {
			return DatabaseServer.postgresql();
		}

		@Test
		void plansFromAnEmptyTableOfMessagesDoNotScanABurst() {
			JdbcTemplate jdbc = new JdbcTemplate(database());
			jdbc.execute("TRUNCATE PROCESSHUB_MESSAGE");
			jdbc.execute("VACUUM ANALYZE PROCESSHUB_MESSAGE");
			MessageQueues queues = new MessageQueues(jdbc, "PROCESSHUB_MESSAGE");
			MessageRows rows = new MessageRows("PROCESSHUB_MESSAGE", new StateRows("", Clock.systemUTC()),
					new MessageKeys("PROCESSHUB_MESSAGE", new KeyedMessages(Clock.systemUTC())), new JournalRows(""),
					new RequestRows(""));
			LongSupplier rowsRead = () -> jdbc.queryForObject(
					"SELECT SUM(PG_STAT_GET_XACT_TUPLES_RETURNED(OID)) FROM PG_CLASS WHERE RELNAME LIKE 'processhub_message%'",
					Long.class);
			Runnable work = () -> {
				queues.read("burst", List.of(new QueueRead("a", 0, 10)), 1);
				queues.recipients("burst", "", 10);
				rows.remove(jdbc, List.of(new HandledMessage(0, null)));
			};
			long read = new IndexedAccess(new ReadCommittedTransactions(database(), "PROCESSHUB_", Clock.systemUTC()))
				.read(() -> {
					IntStream.range(0, 15).forEach((i) -> work.run());
					rows.add(jdbc, "burst", Collections.nCopies(2000,
							new NewMessage("a", null, "Text", new byte[1], Instant.EPOCH, null)));
					long before = rowsRead.getAsLong();
					work.run();
					return rowsRead.getAsLong() - before;
				});
			assertThat(read).isBetween(20L, 100L);
		}

		/**
		 * Only its driver counts the parameters.
		 */
		@Test
		void anyNumberOfProcessesCanBeRemoved() {
			List<String> ids = IntStream.range(0, 66_000).mapToObj((i) -> "session-" + i).toList();
			assertThat(store().removeAsleep("shop", ids)).isEmpty();
			store().remove("shop", ids.stream().map((id) -> new RemoveRequest(id, 1, 0, 0)).toList());
			assertThat(store().asleep("shop", ids)).isEmpty();
		}

		/**
		 * The server notices that a connection is gone when the statement is done.
		 */
		@Test
		void noStatementsWaitForALockWhoseConnectionsAreGivenUp() throws SQLException {
			JdbcTemplate jdbc = new JdbcTemplate(database());
			jdbc.execute("CREATE TABLE LOCKED AS SELECT 1 AS V");
			String url = ((HikariDataSource) database()).getJdbcUrl();
			JdbcTemplate store = new StoreTemplate(new DriverManagerDataSource(url + "&socketTimeout=2"));
			try (Connection other = database().getConnection()) {
				other.setAutoCommit(false);
				other.prepareStatement("UPDATE LOCKED SET V = 2").execute();
				assertThatExceptionOfType(DataAccessException.class)
					.isThrownBy(() -> store.execute("UPDATE LOCKED SET V = 3"));
				Awaitility.await()
					.until(() -> jdbc.queryForList("SELECT PID FROM PG_STAT_ACTIVITY WHERE WAIT_EVENT_TYPE = 'Lock'"),
							List::isEmpty);
			}
		}

	}

	@Nested
	class NewestPostgresql extends OnServer {

		@Override
		DatabaseServer start() {
			return DatabaseServer.newestPostgresql();
		}

	}

	@Nested
	class Mariadb extends OnServer {

		@Override
		DatabaseServer start() {
			return DatabaseServer.mariadb(SAFE_UPDATES);
		}

		@Test
		void driverOfMysqlCreatesTheTable() {
			String url = ((HikariDataSource) database()).getJdbcUrl();
			application(new DriverManagerDataSource(String.valueOf(url).replace("jdbc:mariadb:", "jdbc:mysql:")),
					"TWIN_")
				.run((context) -> assertThat(context).hasSingleBean(ProcessStore.class));
		}

	}

	/**
	 * With these options the driver does not say whether a row has changed. The server
	 * isolates transactions as MariaDB 11.8 does by default.
	 */
	@Nested
	@Tag("extended")
	class MariadbWithBulkStatements extends OnServer {

		@Override
		DatabaseServer start() {
			return DatabaseServer.mariadb("useBulkStmts=true&useAffectedRows=true", "--innodb-snapshot-isolation=ON");
		}

	}

	@Nested
	class Mysql extends OnServer {

		@Override
		DatabaseServer start() {
			return DatabaseServer.mysql();
		}

	}

	/**
	 * With this option the driver does not say how many rows a statement has changed.
	 */
	@Nested
	@Tag("extended")
	class MysqlWithRewrittenBatches extends OnServer {

		@Override
		DatabaseServer start() {
			return DatabaseServer.oldestMysql("&rewriteBatchedStatements=true&useAffectedRows=true&" + SAFE_UPDATES);
		}

	}

	@TestInstance(TestInstance.Lifecycle.PER_CLASS)
	abstract static class OnServer extends JdbcStoreContract {

		private DatabaseServer server;

		private final HikariDataSource database = new HikariDataSource();

		abstract DatabaseServer start();

		@BeforeAll
		void create() {
			this.server = start();
			this.database.setJdbcUrl(this.server.url());
			TestTables.create(this.database);
		}

		@Test
		void backlogOfOneProcessIsNotScanned() {
			JdbcTemplate jdbc = new JdbcTemplate(this.database);
			boolean postgresql = this.server.url().contains(":postgresql:");
			store().messages()
				.add("backlog", List.of(new NewMessage("busy", null, "Text", new byte[100], Instant.EPOCH, null)));
			String columns = "HUB_ID, PROCESS_ID, PHASE, NAME, FORMAT, BODY, FAILED_ATTEMPTS, SENT_AT";
			for (int i = 0; i < 13; i++) {
				jdbc.update(
						"INSERT INTO PROCESSHUB_MESSAGE (%1$s) SELECT %1$s FROM PROCESSHUB_MESSAGE WHERE HUB_ID = 'backlog'"
							.formatted(columns));
			}
			jdbc.execute((postgresql ? "ANALYZE" : "ANALYZE TABLE") + " PROCESSHUB_MESSAGE");
			LongSupplier rowsRead = () -> jdbc
				.query(postgresql ? "SELECT RELNAME, SEQ_TUP_READ + IDX_TUP_FETCH FROM PG_STAT_XACT_USER_TABLES"
						: "SHOW SESSION STATUS LIKE 'Handler_read%'", (row, number) -> row.getLong(2))
				.stream()
				.reduce(0L, Long::sum);
			MessageQueues queues = new MessageQueues(jdbc, "PROCESSHUB_MESSAGE");
			new TransactionTemplate(new JdbcTransactionManager(this.database)).executeWithoutResult((status) -> {
				long before = rowsRead.getAsLong();
				// Until the statement has a plan for any process
				for (int i = 0; i < 15; i++) {
					assertThat(queues.read("backlog", List.of(new QueueRead((i < 14) ? "busy" : "idle", 0, 10)), 1))
						.hasSize((i < 14) ? 1 : 0);
				}
				assertThat(queues.recipients("backlog", "", 10).items()).containsExactly("busy");
				assertThat(rowsRead.getAsLong() - before).isBetween(140L, 4000L);
			});
		}

		@Test
		void nodeStartsWhileTheTablesAreBeingWritten() throws SQLException {
			store().take("hub", List.of(request("writing", "node")));
			try (Connection other = this.database.getConnection(); Statement statement = other.createStatement()) {
				other.setAutoCommit(false);
				statement.execute(
						"UPDATE PROCESSHUB_PROCESS SET EPOCH = 11 WHERE PROCESS_ID = 'writing' AND HUB_ID = 'hub'");
				statement.execute("DELETE FROM PROCESSHUB_MESSAGE WHERE ID = -1");
				if (this.server.url().contains(":postgresql:")) {
					// The lock that VACUUM holds
					statement.execute("LOCK PROCESSHUB_PROCESS, PROCESSHUB_MESSAGE IN SHARE UPDATE EXCLUSIVE MODE");
				}
				CompletableFuture<?> start = CompletableFuture.runAsync(() -> application(this.database, "PROCESSHUB_")
					.run((context) -> assertThat(context).hasNotFailed()));
				assertThat(start).succeedsWithin(Duration.ofSeconds(30));
				other.rollback();
			}
		}

		@Test
		void connectionsAreEvictedWhenTheServerBecomesReadOnly() {
			Assumptions.assumeFalse(this.server.url().contains(":postgresql:"),
					"A primary of PostgreSQL is restarted to become a standby");
			JdbcTemplate jdbc = new JdbcTemplate(this.database);
			// The user below may not create the tables
			application(this.database, "PROCESSHUB_").run((context) -> assertThat(context).hasNotFailed());
			// The privileges of root would override read_only
			jdbc.execute("CREATE USER shop@'127.0.0.1'");
			jdbc.execute("GRANT SELECT, INSERT, UPDATE, DELETE ON *.* TO shop@'127.0.0.1'");
			try (HikariDataSource pool = new HikariDataSource()) {
				pool.setJdbcUrl(this.server.url().replace("user=root", "user=shop"));
				application(pool, "PROCESSHUB_").run((context) -> {
					ProcessStore store = context.getBean(ProcessStore.class);
					store.take("hub", List.of(request("demoted", "node")));
					List<StateSave> saves = List.of(state("demoted", 1, new byte[1]));
					jdbc.execute("SET GLOBAL read_only = ON");
					try {
						assertThatThrownBy(() -> store.save("hub", saves)).isNotInstanceOf(StoreRefusedException.class)
							.hasStackTraceContaining("read-only");
						assertThatThrownBy(() -> store.runningEpochs("hub", List.of("demoted")))
							.as("on a new connection")
							.hasStackTraceContaining("read-only");
					}
					finally {
						jdbc.execute("SET GLOBAL read_only = OFF");
					}
					assertThat(store.save("hub", saves)).containsExactly(true);
				});
			}
		}

		@Test
		void refusesWhatItCannotKeep() {
			String[] nodes = { "node", "n".repeat(300) };
			assertThat(store().take("hub", List.of(request("refused", nodes[0])))).hasSize(1);
			assertThatExceptionOfType(EntryRefusedException.class)
				.isThrownBy(() -> store().take("hub", List.of(request("other", nodes[0]), request("long", nodes[1]))));
			new JdbcTemplate(this.database)
				.execute("ALTER TABLE PROCESSHUB_PROCESS ADD CONSTRAINT LOW CHECK (STATE_VERSION < 99)");
			assertThatExceptionOfType(EntryRefusedException.class)
				.isThrownBy(() -> store().save("hub", List.of(state("refused", 99, new byte[1]))));
			assertThat(store().save("hub", List.of(state("refused", 98, new byte[1])))).containsExactly(true);
		}

		@Test
		void refusesEverythingWithoutItsTable() {
			ProcessStore store = new JdbcProcessStore(this.database, "MISSING_", Clock.systemUTC());
			assertThatExceptionOfType(StoreRefusedException.class)
				.isThrownBy(() -> store.take("hub", List.of(request("a", "node"))))
				.isNotInstanceOf(EntryRefusedException.class);
		}

		@Test
		void saysWhenAStateIsTooLargeForItsPackets() {
			JdbcTemplate jdbc = new JdbcTemplate(this.database);
			byte[] quotes = new byte[3 * 1024 * 1024];
			Arrays.fill(quotes, (byte) '"');
			List<StateSave> saves = List.of(state("large", 1, quotes));
			store().take("hub", List.of(request("large", "node")));
			if (this.server.url().startsWith("jdbc:postgresql")) {
				assertThat(store().save("hub", saves)).containsExactly(true);
				return;
			}
			Long usual = jdbc.queryForObject("SELECT @@max_allowed_packet", Long.class);
			jdbc.execute("SET GLOBAL max_allowed_packet = " + 4 * 1024 * 1024);
			// MariaDB goes by what was set when a connection was made
			this.database.getHikariPoolMXBean().softEvictConnections();
			try {
				// Only new connections have the limit
				ProcessStore limited = new JdbcProcessStore(new DriverManagerDataSource(this.server.url()),
						"PROCESSHUB_", Clock.systemUTC());
				assertThatExceptionOfType(EntryRefusedException.class).isThrownBy(() -> limited.save("hub", saves))
					.withMessageContaining("'max_allowed_packet' of the database, which is 4,194,304");
				assertSavedOrRefused(limited, "a".repeat(quotes.length).getBytes(StandardCharsets.US_ASCII));
			}
			finally {
				jdbc.execute("SET GLOBAL max_allowed_packet = " + usual);
				this.database.getHikariPoolMXBean().softEvictConnections();
			}
		}

		/**
		 * Whether a state fits depends on the driver, which may send each byte as two
		 * hexadecimal digits. Any other exception would make the hub retry forever.
		 */
		private static void assertSavedOrRefused(ProcessStore store, byte[] state) {
			try {
				assertThat(store.save("hub", List.of(state("large", 1, state)))).containsExactly(true);
			}
			catch (EntryRefusedException ex) {
				assertThat(ex).hasMessageContaining("'max_allowed_packet' of the database, which is 4,194,304");
			}
		}

		private static TakeRequest request(String id, String node) {
			return new TakeRequest(id, 1, 1, 10, node, new byte[1], TakeCause.STARTED);
		}

		private static StateSave state(String id, int version, byte[] state) {
			return new StateSave(id, 10, 1, new StoredState(version, state, null));
		}

		@AfterAll
		void shutdown() {
			this.database.close();
			if (this.server != null) {
				this.server.close();
			}
		}

		@Override
		DataSource database() {
			return this.database;
		}

	}

}
