/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import io.processhub.store.CommitReader;
import io.processhub.store.CompletedMessage;
import io.processhub.store.EntryLockedException;
import io.processhub.store.EntryRefusedException;
import io.processhub.store.HandledMessage;
import io.processhub.store.MessageChange;
import io.processhub.store.MessageStore;
import io.processhub.store.MessageStore.Slice;
import io.processhub.store.NewMessage;
import io.processhub.store.ProcessStore;
import io.processhub.store.QueueHead;
import io.processhub.store.QueueRead;
import io.processhub.store.RemoveRequest;
import io.processhub.store.StateCommit;
import io.processhub.store.StateSave;
import io.processhub.store.StoredMessage;
import io.processhub.store.StoredState;
import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;
import io.processhub.store.TakeResult;
import io.processhub.testing.DatabaseServer;
import io.processhub.testing.TestTables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.BDDMockito.willThrow;
import static org.mockito.Mockito.mock;

/**
 * Tests for the properties of {@link PostgresqlBatches} that the store contract does not
 * cover.
 */
@Tag("database")
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PostgresqlBatchesTests {

	private static final String HUB = "shop";

	private final HikariDataSource pool = new HikariDataSource();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.pool);

	private DatabaseServer server;

	private ProcessStore store;

	@BeforeAll
	void start() {
		this.server = DatabaseServer.postgresql();
		this.pool.setJdbcUrl(this.server.url());
		this.pool.setMaximumPoolSize(1);
	}

	@AfterAll
	void stop() {
		this.pool.close();
		if (this.server != null) {
			this.server.close();
		}
	}

	@BeforeEach
	void createTables() {
		this.jdbc.execute("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
		TestTables.create(this.pool);
		this.jdbc.execute(
				"ALTER TABLE PROCESSHUB_PROCESS SET (autovacuum_enabled = off); ALTER TABLE PROCESSHUB_MESSAGE SET (autovacuum_enabled = off)");
		this.store = store(this.pool);
		take(Stream.of("a", "b"));
	}

	@Test
	void statesAndMessagesOfABatchAreWrittenByOneStatement() {
		this.store.messages().save(HUB, List.of(commit("b", 1, message("first")), commit("a", 1, message("second"))));
		assertThat(this.jdbc.queryForList(
				"SELECT XMIN || ':' || CMIN FROM PROCESSHUB_PROCESS UNION SELECT XMIN || ':' || CMIN FROM PROCESSHUB_MESSAGE"))
			.hasSize(1);
		assertThat(waiting()).extracting(StoredMessage::key).containsExactly("first", "second");
	}

	@Test
	void commitMayReuseTheKeyOfAMessageThatItCancels() {
		this.store.messages().add(HUB, List.of(message("timeout")));
		long cancelled = waiting().get(0).id();
		this.store.messages()
			.save(HUB, List.of(commit("a", 1, new HandledMessage(cancelled, null), message("timeout"))));
		assertThat(waiting()).singleElement().satisfies((message) -> assertThat(message.id()).isGreaterThan(cancelled));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void everyCombinationOfChangesIsApplied(boolean withState) {
		MessageStore messages = this.store.messages();
		long revision = 0;
		for (List<String> removed : List.of(List.of("deleted"), List.of("kept"), List.of("deleted", "kept"))) {
			for (String sent : Arrays.asList(null, "sent")) {
				this.jdbc.execute("DELETE FROM PROCESSHUB_MESSAGE");
				messages.add(HUB, removed.stream().map(PostgresqlBatchesTests::message).toList());
				// Remove the receipt of the commit above
				this.jdbc.execute("DELETE FROM PROCESSHUB_MESSAGE WHERE MESSAGE_KEY LIKE 'processhub.commit:%'");
				List<CompletedMessage> completed = waiting().stream()
					.map((each) -> new CompletedMessage(
							new HandledMessage(each.id(), "kept".equals(each.key()) ? Instant.EPOCH : null),
							(sent != null && removed.get(0).equals(each.key())) ? message(sent) : null, "a", 0))
					.toList();
				MessageChange[] changes = completed.stream()
					.flatMap((each) -> Stream.of(each.message(), each.outcome()))
					.filter(Objects::nonNull)
					.toArray(MessageChange[]::new);
				assertThat(withState ? messages.save(HUB, List.of(commit("a", ++revision, changes)))
						: messages.complete(HUB, completed))
					.containsOnly(true);
				assertThat(waiting()).extracting(StoredMessage::key).isEqualTo(Stream.ofNullable(sent).toList());
				assertThat(this.jdbc.queryForList(
						"SELECT MESSAGE_KEY FROM PROCESSHUB_MESSAGE WHERE PHASE <> 0 ORDER BY ID", String.class))
					.isEqualTo(removed.contains("kept") ? List.of("kept") : List.of());
			}
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void commitSucceedsIfTheQueryForKeyCollisionsFails(CapturedOutput output) throws SQLException {
		this.store.messages().add(HUB, List.of(message("key")));
		try (Connection connection = this.pool.getConnection()) {
			Connection failing = mock(Connection.class, delegatesTo(connection));
			willThrow(new SQLException("Connection lost")).given(failing)
				.prepareStatement(contains("SELECT MESSAGE_KEY"));
			assertThat(store(new SingleConnectionDataSource(failing, true)).messages()
				.save(HUB, List.of(commit("a", 1, message("key"), message("other"))))).containsExactly(true);
		}
		assertThat(waiting()).extracting(StoredMessage::key).containsExactly("key", "other");
		assertThat(output).contains("could not compare it with the stored one");
	}

	@Test
	void failedTakeCreatesNoRow() {
		this.store.remove(HUB, List.of(new RemoveRequest("a", 1, 0, 0)));
		this.jdbc.execute("ALTER TABLE PROCESSHUB_PROCESS ADD CHECK (PROCESS_ID <> 'a') NOT VALID");
		List<TakeRequest> requests = Stream.of("a", "new")
			.map((id) -> new TakeRequest(id, 1, 2, 2, "node", new byte[0], TakeCause.STARTED))
			.toList();
		assertThatExceptionOfType(EntryRefusedException.class).isThrownBy(() -> this.store.take(HUB, requests));
		assertThat(this.store.take(HUB, requests.subList(1, 2))).singleElement().matches(TakeResult::created);
	}

	@Test
	void storeIsIdleUnlessAMessageIsDueOrWaiting() {
		MessageStore messages = this.store.messages();
		Instant due = Instant.ofEpochSecond(1);
		messages.add(HUB, List.of(new NewMessage("a", null, "Text", new byte[1], Instant.EPOCH, due)));
		assertThat(messages.isIdle(HUB, Instant.EPOCH)).isTrue();
		assertThat(messages.isIdle(HUB, due)).isFalse();
		messages.release(HUB, due, 10);
		assertThat(messages.isIdle(HUB, due)).isFalse();
		assertThat(messages.isIdle("other", due)).isTrue();
	}

	@Test
	void fencedAndRetriedCommitsInABatchChangeNoMessages() {
		StateCommit retried = commit("a", 1, message(null));
		this.store.messages().save(HUB, List.of(retried));
		StateCommit fenced = commit("gone", 1, new HandledMessage(waiting().get(0).id(), null), message("fenced"));
		assertThat(this.store.messages().save(HUB, List.of(fenced, commit("b", 1, message("new")), retried)))
			.containsExactly(false, true, true);
		assertThat(waiting()).extracting(StoredMessage::key).containsExactly(null, "new");
	}

	@ParameterizedTest
	@ValueSource(strings = { "prepareThreshold=5", "prepareThreshold=-1", "stringtype=unspecified",
			"preferQueryMode=simple", "autosave=always", "binaryTransfer=false" })
	void serverHasATimeoutWithAnyDriverOption(String option) {
		for (String table : List.of("PROCESS", "MESSAGE")) {
			this.jdbc.execute("ALTER TABLE PROCESSHUB_" + table
					+ " ADD CHECK (CURRENT_SETTING('statement_timeout') = '29s') NOT VALID");
		}
		try (HikariDataSource connections = new HikariDataSource()) {
			connections.setJdbcUrl(this.server.url() + "&socketTimeout=30&" + option);
			connections.setMaximumPoolSize(1);
			this.store = store(connections);
			for (int round = 1; round <= 10; round++) {
				runEachStatement(round);
				this.store.messages().add(HUB, List.of(message(null)));
			}
			assertThat(waiting()).hasSize(10);
			assertThat(this.store.state(HUB, "a").state()).containsExactly(0);
		}
	}

	@Test
	void commitReportsNoReadThatLacksSomeOfItsMessages() {
		StateCommit first = commit("a", 1, message("first"));
		Reader reader = new Reader();
		this.store.messages().save(HUB, List.of(first), reader);
		assertThat(reader.queue.items()).extracting(StoredMessage::key).containsExactly("first");
		StateCommit second = commit("a", 2, message("second"));
		reader = new Reader();
		this.store.messages()
			.save(HUB,
					List.of(new StateCommit(second.save(), List.of(first.changes().get(0), second.changes().get(0)))),
					reader);
		assertThat(reader.queue).isNull();
		assertThat(waiting()).hasSize(2);
	}

	@Test
	void pollReportsTheFirstIdOfEachRecipient() {
		this.store.messages().add(HUB, List.of(message("first"), message("second")));
		assertThat(this.store.messages().heads(HUB, "", 10).items())
			.containsExactly(new QueueHead("a", waiting().get(0).id()));
	}

	@Test
	void commitLeavesALargeMessageToALaterRead() {
		Reader reader = new Reader();
		NewMessage large = new NewMessage("a", null, "Text", new byte[20_000], Instant.EPOCH, null);
		this.store.messages().save(HUB, List.of(commit("a", 1, large, message("small"))), reader);
		assertThat(reader.queue).isEqualTo(new MessageStore.Slice<>(List.of(), true));
	}

	@Test
	void idIsSettledOnceEarlierWritersHaveEndedEvenDuringABackup() throws SQLException {
		MessageStore messages = this.store.messages();
		DataSource others = new DriverManagerDataSource(this.server.url());
		String insert = "INSERT INTO PROCESSHUB_MESSAGE (HUB_ID, PROCESS_ID, PHASE, NAME, FORMAT, FAILED_ATTEMPTS, SENT_AT) VALUES ('', '', 0, '', 1, 0, 0)";
		try (Connection backup = others.getConnection(); Connection writer = others.getConnection()) {
			backup.prepareStatement("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT * FROM PROCESSHUB_MESSAGE")
				.execute();
			writer.setAutoCommit(false);
			writer.prepareStatement(insert).execute();
			messages.add(HUB, List.of(message(null)));
			assertThat(List.of(messages.settledId(2), messages.settledId(2))).containsOnly(0L);
			writer.commit();
			writer.prepareStatement(insert).execute();
			messages.add(HUB, List.of(message(null)));
			assertThat(messages.settledId(4)).isEqualTo(2);
			writer.commit();
			assertThat(messages.settledId(4)).isEqualTo(4);
		}
	}

	@Test
	void pollDuringABackupSkipsDeletedRowsButRepeatsAWaitingMessage() throws SQLException {
		this.store.messages().add(HUB, List.of(messageTo("stuck", null)));
		duringBackup((messages, clock) -> {
			messages.add(HUB, List.of(message(null)));
			long before = rowsRead();

			assertThat(poll(messages)).containsExactly("a", "stuck");
			assertThat(poll(messages)).containsExactly("a", "stuck");
			assertThat(rowsRead() - before).isLessThan(50);
		});
	}

	@Test
	void pollDuringABackupFindsAMessageThatIsCommittedLate() throws SQLException {
		duringBackup((messages, clock) -> {
			try (Connection writer = new DriverManagerDataSource(this.server.url()).getConnection()) {
				writer.setAutoCommit(false);
				writer.prepareStatement(
						"INSERT INTO PROCESSHUB_MESSAGE (HUB_ID, PROCESS_ID, PHASE, NAME, FORMAT, FAILED_ATTEMPTS, SENT_AT) VALUES ('shop', 'late', 0, '', 1, 0, 0)")
					.execute();
				messages.add(HUB, List.of(message(null)));
				IntStream.range(0, 3).forEach((i) -> assertThat(poll(messages)).containsExactly("a"));
				writer.commit();
			}
			catch (SQLException ex) {
				throw new IllegalStateException(ex);
			}
			assertThat(poll(messages)).containsExactly("a", "late");
		});
	}

	@Test
	void pollDuringABackupFindsOldMessagesThatAreRequeued() throws SQLException {
		Instant due = Instant.ofEpochSecond(1);
		this.store.messages()
			.add(HUB, List.of(messageTo("redriven", due), messageTo("elsewhere", due), messageTo("due", due)));
		duringBackup((messages, clock) -> {
			messages.repeat(HUB, 1);
			this.store.messages().repeat(HUB, 2);
			messages.release(HUB, due, 10);
			assertThat(poll(messages)).contains("due", "redriven");

			clock.addAndGet(30_000);
			assertThat(poll(messages)).containsExactly("due", "elsewhere", "redriven");
		});
	}

	@Test
	void pollDuringABackupReportsABacklogInPages() throws SQLException {
		duringBackup((messages, clock) -> {
			messages.add(HUB, Collections.nCopies(10, message(null)));
			messages.add(HUB, List.of(messageTo("b", null)));

			IntStream.range(0, 2).forEach((i) -> assertThat(messages.heads(HUB, "", 10).more()).isTrue());
			assertThat(messages.heads(HUB, "a", 10).items()).extracting(QueueHead::processId).containsExactly("b");
		});
	}

	@Test
	void plansFromSmallTablesDoNotScanLargeOnes() {
		this.jdbc.execute("VACUUM ANALYZE PROCESSHUB_PROCESS, PROCESSHUB_MESSAGE");
		IntStream.rangeClosed(1, 15).forEach(this::runEachStatement);
		take(IntStream.range(0, 2000).mapToObj(Integer::toString));
		this.store.messages().add(HUB, Collections.nCopies(2000, message(null)));
		long before = rowsRead();
		runEachStatement(16);
		assertThat(rowsRead() - before).isBetween(14L, 100L);
	}

	@Test
	void saveFailsWithoutTheAcknowledgementOfASynchronousStandby() {
		setStandby("absent");
		try {
			ProcessStore impatient = storeWithTimeout();
			AtomicLong revision = new AtomicLong();
			// The setting takes effect asynchronously
			Awaitility.await()
				.atMost(Duration.ofSeconds(30))
				.untilAsserted(() -> assertThatExceptionOfType(DataAccessException.class)
					.isThrownBy(() -> impatient.save(HUB, List.of(commit("a", revision.incrementAndGet()).save()))));
		}
		finally {
			setStandby("");
		}
	}

	@Test
	void serverCancelsASaveThatWaitsForALock() throws SQLException {
		try (Connection other = this.pool.getConnection()) {
			other.setAutoCommit(false);
			other.prepareStatement("UPDATE PROCESSHUB_PROCESS SET SLOT = 2").execute();
			assertThatExceptionOfType(EntryLockedException.class)
				.isThrownBy(() -> storeWithTimeout().save(HUB, List.of(commit("a", 1).save())));
			JdbcTemplate observer = new JdbcTemplate(new DriverManagerDataSource(this.server.url()));
			Awaitility.await()
				.until(() -> observer.queryForList("SELECT PID FROM PG_LOCKS WHERE NOT GRANTED"), List::isEmpty);
		}
	}

	private void runEachStatement(int round) {
		List<HandledMessage> handled = List.of(new HandledMessage(0, null), new HandledMessage(0, Instant.EPOCH));
		this.store.save(HUB, List.of(commit("a", 2L * round).save(), commit("b", 2L * round).save()));
		this.store.messages()
			.save(HUB,
					List.of(commit("a", 2L * round + 1, handled.get(0)), commit("b", 2L * round + 1, handled.get(1))));
		this.store.messages().remove(HUB, handled);
		this.store.take(HUB, List.of(new TakeRequest("c", 1, 1, round, "node", new byte[0], TakeCause.STARTED)));
		this.store.messages().isIdle(HUB, Instant.EPOCH);
		Reader reader = new Reader();
		this.store.messages()
			.complete(HUB, List.of(new CompletedMessage(handled.get(0), message("reply"), "a", 0)), reader);
		this.store.messages().save(HUB, List.of(), reader);
		assertThat(reader.queue.items()).hasSameSizeAs(waiting());
	}

	/**
	 * Run a test with the store and the clock of a second node, while a snapshot retains
	 * 1,100 deleted messages.
	 */
	private void duringBackup(BiConsumer<MessageStore, AtomicLong> test) throws SQLException {
		AtomicLong millis = new AtomicLong();
		InstantSource clock = () -> Instant.ofEpochMilli(millis.get());
		MessageStore messages = new JdbcProcessStore(this.pool, this.pool, "PROCESSHUB_",
				clock.withZone(ZoneOffset.UTC))
			.messages();
		try (Connection backup = new DriverManagerDataSource(this.server.url()).getConnection()) {
			backup.prepareStatement("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1").execute();
			this.jdbc.execute("DO 'BEGIN FOR I IN 1..1100 LOOP PERFORM TXID_CURRENT(); COMMIT; END LOOP; END'");
			messages.add(HUB, Collections.nCopies(1100, messageTo("handled", null)));
			for (int i = 0; i < 2; i++) {
				millis.addAndGet(3000);
				poll(messages);
			}
			this.jdbc.update("DELETE FROM PROCESSHUB_MESSAGE WHERE PROCESS_ID = 'handled'");
			poll(messages);
			test.accept(messages, millis);
		}
	}

	private static List<String> poll(MessageStore messages) {
		return messages.isIdle(HUB, Instant.EPOCH) ? List.of()
				: messages.heads(HUB, "", 10).items().stream().map(QueueHead::processId).toList();
	}

	private static NewMessage messageTo(String processId, @Nullable Instant dueAt) {
		return new NewMessage(processId, null, "Text", new byte[1], Instant.EPOCH, dueAt);
	}

	private long rowsRead() {
		this.jdbc.execute("SELECT PG_STAT_FORCE_NEXT_FLUSH()");
		return this.jdbc.queryForObject(
				"SELECT SUM(PG_STAT_GET_TUPLES_RETURNED(OID)) FROM PG_CLASS WHERE RELNAME LIKE 'processhub%'",
				Long.class);
	}

	private void setStandby(String name) {
		this.jdbc.execute("ALTER SYSTEM SET synchronous_standby_names = '" + name + "'");
		this.jdbc.execute("SELECT PG_RELOAD_CONF()");
	}

	private ProcessStore storeWithTimeout() {
		return store(new DriverManagerDataSource(this.server.url() + "&socketTimeout=2"));
	}

	private static ProcessStore store(DataSource database) {
		return new JdbcProcessStore(database, database, "PROCESSHUB_", Clock.systemUTC());
	}

	private void take(Stream<String> ids) {
		this.store.take(HUB,
				ids.map((id) -> new TakeRequest(id, 1, 1, 1, "node", new byte[0], TakeCause.STARTED)).toList());
	}

	private List<StoredMessage> waiting() {
		MessageStore.Slice<StoredMessage> queue = this.store.messages().read(HUB, List.of("a"), 10).get("a");
		return (queue != null) ? queue.items() : List.of();
	}

	private static NewMessage message(@Nullable String key) {
		return new NewMessage("a", key, "Text", new byte[1], Instant.EPOCH, null);
	}

	private static StateCommit commit(String id, long revision, MessageChange... changes) {
		return new StateCommit(new StateSave(id, 1, revision, new StoredState(1, new byte[1], null)),
				Stream.of(changes).map((change) -> new StateCommit.Change(revision, change)).toList());
	}

	private static final class Reader implements CommitReader {

		private MessageStore.@Nullable Slice<StoredMessage> queue;

		@Override
		public List<QueueRead> begin() {
			return List.of(new QueueRead("a", 0, 10));
		}

		@Override
		public void onRead(Map<String, MessageStore.Slice<StoredMessage>> queues) {
			this.queue = queues.getOrDefault("a", new MessageStore.Slice<>(List.of(), false));
		}

	}

}
