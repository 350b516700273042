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
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.contract.JournalStoreContract;
import io.processhub.store.MessageStore;
import io.processhub.store.NewMessage;
import io.processhub.store.ProcessStore;
import io.processhub.store.RemoveRequest;
import io.processhub.store.SleepRequest;
import io.processhub.store.StateCommit;
import io.processhub.store.StateSave;
import io.processhub.store.StoreTransaction;
import io.processhub.store.StoredMessage;
import io.processhub.store.StoredProcess;
import io.processhub.store.StoredState;
import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;
import io.processhub.store.TakeResult;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * What {@link JdbcProcessStore} must do on every database.
 */
abstract class JdbcStoreContract extends JournalStoreContract {

	/**
	 * Unique, because several test classes can share a database.
	 */
	private final String orderHub = "order-" + UUID.randomUUID();

	static final String HUB = "shop";

	/**
	 * Return the database, which has the table.
	 */
	abstract DataSource database();

	@Override
	protected ProcessStore store() {
		return new JdbcProcessStore(database(), database(), "PROCESSHUB_", Clock.systemUTC());
	}

	@ParameterizedTest
	@EnumSource(names = { "STARTED", "CONTINUED" })
	void fencedNodeCannotRegainItsEpochAfterTheProcessWasStoppedElsewhere(TakeCause cause) {
		String hub = "fenced-" + UUID.randomUUID();
		byte[] spec = { 1 };
		store().take(hub, List.of(new TakeRequest("alice", 7, 1, 10, "a", spec, TakeCause.STARTED)));
		store().take(hub, List.of(new TakeRequest("alice", 7, 2, 20, "b", spec, TakeCause.STARTED)));
		store().remove(hub, List.of(new RemoveRequest("alice", 2, 0, 21)));
		assertThat(store().take(hub, List.of(new TakeRequest("alice", 7, 1, 10, "a", spec, cause))))
			.containsExactly(new TakeResult(20, false, null));
		assertThat(store().save(hub, List.of(new StateSave("alice", 10, 1, StoredState.NONE)))).containsExactly(false);
	}

	@Test
	void specIsUpdatedUnlessTheRowHasAnotherIncarnationOrAHigherEpoch() {
		String hub = "spec-" + UUID.randomUUID();
		byte[] taken = { 1 };
		byte[] updated = { 2 };
		store().take(hub, List.of(new TakeRequest("alice", 7, 1, 10, "node", taken, TakeCause.STARTED)));
		store().updateSpecs(hub, List.of(new StoredProcess("alice", 2, 10, "node", updated)));
		store().updateSpecs(hub, List.of(new StoredProcess("alice", 1, 9, "node", updated)));
		assertThat(store().processes(hub, 7, 7)).extracting(StoredProcess::spec).containsExactly(taken);
		store().updateSpecs(hub, List.of(new StoredProcess("alice", 1, 10, "node", updated),
				new StoredProcess("missing", 1, 10, "node", updated)));
		assertThat(store().processes(hub, 7, 7)).extracting(StoredProcess::spec).containsExactly(updated);
	}

	@Test
	void tableCanBeInAnotherSchema() {
		JdbcTemplate jdbc = new JdbcTemplate(database());
		jdbc.execute("CREATE SCHEMA IF NOT EXISTS shop");
		application(database(), "shop.ph_").run((context) -> {
			ProcessStore store = context.getBean(ProcessStore.class);
			TakeRequest request = new TakeRequest("alice", 7, 1, 10, "東京-1", new byte[0], TakeCause.STARTED);
			assertThat(store.take(HUB, List.of(request))).singleElement().matches((taken) -> taken.state() != null);
			assertThat(store.processes(HUB, 7, 7)).extracting(StoredProcess::node).containsExactly("東京-1");
			assertThat(store.messages().recipients(HUB, "", 1).items()).isEmpty();
		});
	}

	@Test
	void journalEntriesShareTheOutcomeOfATransaction() {
		takeAll("a");
		StateCommit committed = journaled("a", 10, 2, "1", "2");
		assertThat(saveInTransaction(journaled("a", 10, 1, "rolled back"), TransactionStatus::setRollbackOnly))
			.isTrue();
		assertThat(saveInTransaction(committed, TransactionStatus::flush)).isTrue();
		assertThat(saveInTransaction(new StateCommit(journaled("a", 10, 3).save(), committed.changes()),
				TransactionStatus::flush))
			.isTrue();
		assertThat(saveInTransaction(journaled("a", 9, 4, "fenced"), TransactionStatus::flush)).isFalse();
		new TransactionTemplate(new JdbcTransactionManager(database())).executeWithoutResult((status) -> {
			assertThat(journal().removeWithJournalIf(journalHub(), List.of("a"), (process, passivated) -> true))
				.hasSize(1);
			status.setRollbackOnly();
		});
		assertThat(journalOf("a")).containsExactly("1", "2");
	}

	@Test
	void journalIsDeletedBesideAnUncommittedEntry() {
		takeAll("a", "b");
		saveAll(journaled("a", 10, 1, Collections.nCopies(50, "erased").toArray(String[]::new)));
		saveInTransaction(journaled("b", 10, 1, "open"),
				(status) -> CompletableFuture.runAsync(() -> journal().delete(journalHub(), List.of("a"))).join());
		assertThat(journalOf("a")).isEmpty();
	}

	private boolean saveInTransaction(StateCommit commit, Consumer<TransactionStatus> afterSave) {
		return new TransactionTemplate(new JdbcTransactionManager(database())).execute((status) -> {
			StoreTransaction transaction = Objects.requireNonNull(store().transaction());
			transaction.begin();
			transaction.beforeLastSave();
			boolean saved = transaction.saveWithMessages(journalHub(), commit);
			afterSave.accept(status);
			return saved;
		});
	}

	@Test
	void clockOfTheDatabaseIsInUtc() {
		Instant start = Instant.now();
		assertThat(Objects.requireNonNull(store().clock()).instant()).isBetween(start.minusSeconds(1),
				Instant.now().plusSeconds(1));
	}

	@Test
	void longestNodeNameIsThatOfTheColumn() {
		ApplicationContextRunner application = application(database(), "TWIN_").withUserConfiguration(Session.class);
		application.withPropertyValues("processhub.node-name=" + "n".repeat(255))
			.run((context) -> assertThat(context).hasNotFailed());
		application.withPropertyValues("processhub.node-name=" + "n".repeat(256))
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("Use 255 characters at most"));
	}

	/**
	 * Return an application that creates its table.
	 */
	static ApplicationContextRunner application(DataSource database, String prefix) {
		return new ApplicationContextRunner().withBean(DataSource.class, () -> new DelegatingDataSource(database))
			.withConfiguration(AutoConfigurations.of(ProcessStoreAutoConfiguration.class))
			.withPropertyValues("processhub.store.type=jdbc", "processhub.store.jdbc.initialize-schema=always",
					"processhub.store.jdbc.table-prefix=" + prefix);
	}

	@HubProcess(durable = Durability.STORE)
	static class Session {

	}

	@Test
	void removedProcessesAreForgottenWithoutALockOnOthers() throws SQLException {
		take("runs", "sleeps", "ended", "ended before");
		store().sleep(HUB, List.of(new SleepRequest("sleeps", 10, null)));
		remove("ended", "ended before");
		JdbcTemplate jdbc = new JdbcTemplate(database());
		// As the first release leaves it
		jdbc.update("UPDATE PROCESSHUB_PROCESS SET WAKE_AT = NULL WHERE PROCESS_ID = 'ended before'");
		try (Connection other = database().getConnection(); Statement statement = other.createStatement()) {
			other.setAutoCommit(false);
			statement.execute("SELECT 1 FROM PROCESSHUB_PROCESS WHERE PROCESS_ID IN ('runs', 'sleeps') FOR UPDATE");
			store().forgetRemoved(HUB, Duration.ZERO);
			other.rollback();
		}
		assertThat(ids()).containsExactlyInAnyOrder("runs", "sleeps");
	}

	@Test
	void dueProcessesWithLargeSpecsAreReturnedAFewAtATime() {
		String hub = "large-" + UUID.randomUUID();
		for (int i = 9; i >= 0; i--) {
			store().take(hub, List.of(new TakeRequest("p" + i, 7, 1, 10, "a", new byte[900_000], TakeCause.STARTED)));
			store().sleep(hub, List.of(new SleepRequest("p" + i, 10, Instant.ofEpochSecond(100 - i))));
		}
		assertThat(store().due(hub, Instant.ofEpochSecond(100), 500)).extracting(StoredProcess::id)
			.containsExactly("p9", "p8", "p7", "p6", "p5");
	}

	@Test
	void removedProcessesLeaveNoSpec() {
		String hub = "erased-" + UUID.randomUUID();
		byte[] spec = "argument".getBytes(StandardCharsets.UTF_8);
		store().take(hub,
				Stream.of("running", "stopped", "passivated", "old")
					.map((id) -> new TakeRequest(id, 7, 1, 10, "node", spec, TakeCause.STARTED))
					.toList());
		store().remove(hub, List.of(new RemoveRequest("stopped", 1, 0, 0)));
		store().sleep(hub, List.of(new SleepRequest("passivated", 10, null)));
		store().removeAsleep(hub, List.of("passivated"));
		JdbcTemplate jdbc = new JdbcTemplate(database());
		// Remove a process as the first release does
		transaction(TransactionDefinition.PROPAGATION_REQUIRED).executeWithoutResult(
				(status) -> jdbc.update("UPDATE PROCESSHUB_PROCESS SET PHASE = 2 WHERE PROCESS_ID = ?", "old"));
		String withSpec = "SELECT PROCESS_ID FROM PROCESSHUB_PROCESS WHERE HUB_ID = ? AND OCTET_LENGTH(SPEC) > 0";
		assertThat(jdbc.queryForList(withSpec, String.class, hub)).containsOnly("running", "old");
		store().forgetRemoved(hub, Duration.ofDays(7));
		assertThat(jdbc.queryForList(withSpec, String.class, hub)).containsOnly("running");
		assertThat(jdbc.queryForObject("SELECT COUNT(*) FROM PROCESSHUB_PROCESS WHERE HUB_ID = ?", Integer.class, hub))
			.isEqualTo(4);
	}

	@Test
	void messagesOfASuspendedTransactionComeAfterThoseCommittedMeanwhile() {
		MessageStore messages = store().messages();
		messages.add(this.orderHub, List.of(named("earlier", "taken")));
		long earlier = queue(messages).get(0).id();
		transaction(TransactionDefinition.PROPAGATION_REQUIRED).executeWithoutResult((outer) -> {
			// With a savepoint, MySQL and MariaDB watch the row of the first message
			outer.createSavepoint();
			messages.transaction().add(this.orderHub, named("first", "new"));

			transaction(TransactionDefinition.PROPAGATION_REQUIRES_NEW)
				.executeWithoutResult((inner) -> messages.transaction().add(this.orderHub, named("inner", null)));
			transaction(TransactionDefinition.PROPAGATION_NESTED).executeWithoutResult((nested) -> {
				messages.transaction().add(this.orderHub, named("undone", null));
				nested.setRollbackOnly();
			});
			messages.transaction().add(this.orderHub, named("duplicate", "taken"));
			messages.transaction().add(this.orderHub, named("second", null));
		});
		assertThat(queue(messages))
			.extracting((message) -> new String(message.body(), StandardCharsets.UTF_8), StoredMessage::key)
			.containsExactly(tuple("earlier", "taken"), tuple("inner", null), tuple("first", "new"),
					tuple("second", null));
		assertThat(queue(messages).get(0).id()).isEqualTo(earlier);
	}

	private TransactionTemplate transaction(int propagation) {
		return new TransactionTemplate(new JdbcTransactionManager(database()),
				new DefaultTransactionDefinition(propagation));
	}

	private static NewMessage named(String text, @Nullable String key) {
		return new NewMessage("journal", key, "Text", text.getBytes(StandardCharsets.UTF_8), Instant.EPOCH, null);
	}

	private List<StoredMessage> queue(MessageStore messages) {
		return messages.read(this.orderHub, List.of("journal"), 10).get("journal").items();
	}

	void take(String... ids) {
		store().take(HUB,
				Stream.of(ids)
					.map((id) -> new TakeRequest(id, 7, 1, 10, "node", new byte[0], TakeCause.STARTED))
					.toList());
	}

	void remove(String... ids) {
		store().remove(HUB, Stream.of(ids).map((id) -> new RemoveRequest(id, 1, 0, 0)).toList());
	}

	List<String> ids() {
		return new JdbcTemplate(database()).queryForList("SELECT PROCESS_ID FROM PROCESSHUB_PROCESS WHERE HUB_ID = ?",
				String.class, HUB);
	}

}
