/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;

import javax.sql.DataSource;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;

import io.processhub.logging.ErrorText;
import io.processhub.store.CommitReader;
import io.processhub.store.CompletedMessage;
import io.processhub.store.HandledMessage;
import io.processhub.store.KeyedMessages;
import io.processhub.store.NewMessage;
import io.processhub.store.StateCommit;
import io.processhub.store.StateSave;

/**
 * Writes a batch of states or messages to PostgreSQL with a single statement. This class
 * covers the usual case only. {@link StateRows} and {@link MessageRows} handle very large
 * batches, replacements, transactions of the application, and rows that do not have the
 * expected epoch and revision.
 * <p>
 * The joins use {@code = ANY}, which rules out hash and merge joins, and the other
 * conditions are expressions that no index covers. Whatever the table statistics say, the
 * plan is therefore one primary key lookup per array element, which also locks the rows
 * in the order of the array.
 */
final class PostgresqlBatches {

	private static final Log logger = LogFactory.getLog(PostgresqlBatches.class);

	/**
	 * The maximum size of a batch in bytes, because the driver and the server each copy
	 * an array into contiguous memory.
	 */
	private static final int MAX_SIZE = 4 << 20;

	/**
	 * The maximum number of messages that one statement completes. The cost of matching
	 * them with their outcomes grows quadratically.
	 */
	private static final int MAX_COMPLETED = 2048;

	private static final String SAVE = """
			UPDATE %1$sPROCESS P
			SET STATE_VERSION = U.VERSION, STATE = U.STATE, BOOK = U.BOOK, REVISION = U.REVISION, CHANGED_AT = ?
			FROM UNNEST(?::TEXT[], ?::INT8[], ?::INT8[], ?::INT8[], ?::INT8[], ?::INT8[], ?::BYTEA[], ?::BYTEA[])
			U (ID, EPOCH, LOWEST, HIGHEST, REVISION, VERSION, STATE, BOOK)
			WHERE P.PROCESS_ID = ANY (ARRAY[U.ID]) AND P.HUB_ID || '' = ? AND P.PHASE + 0 = %2$d
			AND P.EPOCH - U.EPOCH = 0 AND P.REVISION BETWEEN U.LOWEST AND U.HIGHEST
			RETURNING U.ID""";

	private static final String REMOVE = """
			HANDLED AS (SELECT * FROM UNNEST(?::TEXT[], ?::INT8[], ?::INT8[]) U (OWNER, ID, KEPT_UNTIL) WHERE %4$s),
			DELETED AS (DELETE FROM %1$sMESSAGE
			WHERE ID = ANY (ARRAY(SELECT ID FROM HANDLED WHERE KEPT_UNTIL IS NULL)) %5$s RETURNING ID),
			KEPT AS (UPDATE %1$sMESSAGE M SET PHASE = %3$d, DUE_AT = H.KEPT_UNTIL, BODY = NULL, LAST_ERROR = NULL
			FROM HANDLED H WHERE M.ID = ANY (ARRAY[H.ID]) AND H.KEPT_UNTIL IS NOT NULL %5$s RETURNING M.ID)""";

	private static final String IF_UNHANDLED = "AND HUB_ID || '' = ? AND PHASE + 0 <> " + MessageRows.HANDLED;

	private static final String ADD = """
			INSERT INTO %1$sMESSAGE (HUB_ID, FORMAT, ATTEMPTS, PROCESS_ID, PHASE, DUE_AT, MESSAGE_KEY, NAME, BODY, SENT_AT)
			SELECT ?, ?, 0, RECIPIENT, PHASE, DUE_AT, KEY, NAME, BODY, SENT_AT
			FROM UNNEST(?::TEXT[], ?::TEXT[], ?::INT8[], ?::INT8[], ?::TEXT[], ?::TEXT[], ?::BYTEA[], ?::INT8[])
			WITH ORDINALITY U (OWNER, RECIPIENT, PHASE, DUE_AT, KEY, NAME, BODY, SENT_AT, N)
			WHERE %4$s ORDER BY N
			ON CONFLICT (MESSAGE_KEY, HUB_ID) WHERE MESSAGE_KEY IS NOT NULL DO NOTHING""";

	private static final String CANCEL = """
			DELETE FROM %1$sMESSAGE
			WHERE MESSAGE_KEY = ANY (ARRAY(SELECT KEY FROM UNNEST(?::TEXT[], ?::TEXT[]) U (OWNER, KEY) WHERE %4$s))
			AND MESSAGE_KEY IS NOT NULL AND HUB_ID || '' = ? AND PHASE + 0 =\s""" + MessageRows.DELAYED;

	private static final String IF_SAVED = "OWNER = ANY (ARRAY(SELECT ID FROM SAVED))";

	/**
	 * Makes the insert wait for the delete, because a commit may cancel a message and
	 * reuse its idempotency key.
	 */
	private static final String AFTER_DELETE = " AND (SELECT COUNT(*) FROM DELETED) >= 0";

	private final ReadCommittedTransactions transaction;

	private final AcknowledgedSaves acknowledged;

	private final Clock clock;

	private final JdbcTemplate jdbc;

	private final MessageKeys keys;

	private final MessageQueues queues;

	private final PostgresqlStatement save;

	private final PostgresqlStatement saveWithMessages;

	private final PostgresqlStatement complete;

	private final PostgresqlStatement add;

	private final PostgresqlStatement remove;

	PostgresqlBatches(DataSource dataSource, ReadCommittedTransactions transaction, String prefix, MessageKeys keys,
			AcknowledgedSaves acknowledged, Clock clock) {
		this.transaction = transaction;
		this.acknowledged = acknowledged;
		this.clock = clock;
		this.jdbc = new StoreTemplate(dataSource);
		this.keys = keys;
		this.queues = new MessageQueues(this.jdbc, prefix + "MESSAGE");
		this.save = new PostgresqlStatement(dataSource, transaction.locks(), sql(SAVE, prefix, ""));
		String send = "CANCELLED AS (%s), ADDED AS (%s RETURNING 1) SELECT ID, (SELECT COUNT(*) FROM ADDED) FROM SAVED"
			.formatted(sql(CANCEL, prefix, IF_SAVED), sql(ADD, prefix, IF_SAVED + AFTER_DELETE));
		this.saveWithMessages = new PostgresqlStatement(dataSource, transaction.locks(),
				"WITH SAVED AS (%s), %s, %s".formatted(sql(SAVE, prefix, ""), sql(REMOVE, prefix, IF_SAVED), send));
		this.complete = new PostgresqlStatement(dataSource, transaction.locks(),
				"WITH %s, SAVED AS (SELECT ID::TEXT FROM DELETED UNION ALL SELECT ID::TEXT FROM KEPT), %s"
					.formatted(sql(REMOVE, prefix, "TRUE", IF_UNHANDLED), send));
		this.add = new PostgresqlStatement(dataSource, transaction.locks(), sql(ADD, prefix, "TRUE"));
		this.remove = new PostgresqlStatement(dataSource, transaction.locks(),
				"WITH " + sql(REMOVE, prefix, "TRUE") + " SELECT 1");
	}

	private static String sql(String template, String prefix, String condition) {
		return sql(template, prefix, condition, "");
	}

	private static String sql(String template, String prefix, String condition, String rowCondition) {
		return String.format(Locale.ROOT, template, prefix, JdbcProcessStore.RUNNING, MessageRows.HANDLED, condition,
				rowCondition);
	}

	/**
	 * Commit each state atomically with its message changes.
	 * @param fallback commits the states that the single statement has skipped, which are
	 * all of them on other databases
	 * @return for each commit, whether it is durable
	 */
	List<Boolean> save(String hub, List<StateCommit> commits, CommitReader reader,
			Function<List<StateCommit>, List<Boolean>> fallback) {
		Set<String> saved = fitsIntoOneStatement(commits) ? trySave(hub, commits, reader) : Set.of();
		List<StateCommit> skipped = commits.stream().filter((commit) -> !saved.contains(commit.save().id())).toList();
		Iterator<Boolean> others = (skipped.isEmpty() ? List.<Boolean>of() : fallback.apply(skipped)).iterator();
		List<Boolean> results = new ArrayList<>(commits.size());
		for (StateCommit commit : commits) {
			boolean durable = saved.contains(commit.save().id()) || others.next();
			if (durable) {
				this.acknowledged.add(hub, commit.save());
			}
			results.add(durable);
		}
		return results;
	}

	private boolean fitsIntoOneStatement(List<StateCommit> commits) {
		Set<String> ids = new HashSet<>();
		long size = 0;
		for (StateCommit commit : commits) {
			ids.add(commit.save().id());
			size += length(commit.save().state().state()) + length(commit.save().state().calls());
			for (StateCommit.Change change : commit.changes()) {
				if (this.keys.isReplacement(change.change())) {
					return false;
				}
				size += (change.change() instanceof NewMessage message) ? message.body().length : 0;
			}
		}
		// One statement cannot update a row twice
		return this.transaction.isPostgresql() && ids.size() == commits.size() && size <= MAX_SIZE;
	}

	private static int length(byte @Nullable [] bytes) {
		return (bytes != null) ? bytes.length : 0;
	}

	private Set<String> trySave(String hub, List<StateCommit> commits, CommitReader reader) {
		List<StateCommit> sorted = new ArrayList<>(commits);
		sorted.sort(Comparator.comparing((commit) -> commit.save().id()));
		List<StateSave> saves = sorted.stream().map(StateCommit::save).toList();
		ArrayParameters parameters = new ArrayParameters().value(this.clock.millis())
			.texts(saves, StateSave::id)
			.numbers(saves, StateSave::epoch)
			.numbers(saves, (save) -> this.acknowledged.lowestRevision(hub, save))
			.numbers(sorted, PostgresqlBatches::highestRevision)
			.numbers(saves, StateSave::revision)
			.numbers(saves, (save) -> (long) save.state().version())
			.binaries(saves, (save) -> save.state().state())
			.binaries(saves, (save) -> save.state().calls())
			.value(hub);
		boolean withMessages = commits.stream().anyMatch((commit) -> !commit.changes().isEmpty());
		List<Owned<NewMessage>> sent = changes(commits, NewMessage.class);
		if (withMessages) {
			bindHandled(parameters, changes(commits, HandledMessage.class));
			bindSent(parameters, hub, sent);
		}
		return commit(hub, withMessages ? this.saveWithMessages : this.save, parameters, commits.size(), sent, reader);
	}

	/**
	 * Replace messages with their outcomes, unless they have been handled or deleted.
	 * @param fallback completes the messages if a single statement cannot
	 * @return for each message, whether it was replaced
	 */
	List<Boolean> complete(String hub, List<CompletedMessage> messages, CommitReader reader,
			Supplier<List<Boolean>> fallback) {
		List<Owned<HandledMessage>> handled = new ArrayList<>();
		List<Owned<NewMessage>> outcomes = new ArrayList<>();
		for (CompletedMessage each : messages) {
			String owner = Long.toString(each.message().id());
			handled.add(new Owned<>(owner, each.message()));
			if (each.outcome() != null) {
				outcomes.add(new Owned<>(owner, each.outcome()));
			}
		}
		if (!this.transaction.isPostgresql() || messages.size() > MAX_COMPLETED
				|| messages.stream().anyMatch((each) -> each.epoch() != 0)
				|| handled.stream().map(Owned::owner).distinct().count() < messages.size()
				|| outcomes.stream().mapToLong((each) -> each.change().body().length).sum() > MAX_SIZE) {
			return fallback.get();
		}
		ArrayParameters parameters = bindHandled(new ArrayParameters(), handled).value(hub).value(hub);
		Set<String> completed = commit(hub, this.complete, bindSent(parameters, hub, outcomes), messages.size(),
				outcomes, reader);
		return handled.stream().map((each) -> completed.contains(each.owner())).toList();
	}

	/**
	 * Execute a statement together with the reads of a reader.
	 * @return the owners whose changes were applied
	 */
	private Set<String> commit(String hub, PostgresqlStatement statement, ArrayParameters parameters, int owners,
			List<Owned<NewMessage>> sent, CommitReader reader) {
		Set<String> applied = new HashSet<>();
		AtomicInteger inserted = new AtomicInteger();
		RowCallbackHandler collector = (row) -> {
			applied.add(row.getString(1));
			inserted.set(sent.isEmpty() ? 0 : row.getInt(2));
		};
		this.queues.readInCommit(hub, reader, (read) -> {
			this.transaction.executeSingle(() -> statement.query(parameters, collector, read));
			return applied.size() == owners;
		});
		List<NewMessage> committed = sent.stream()
			.filter((each) -> applied.contains(each.owner()))
			.map(Owned::change)
			.toList();
		if (inserted.get() < committed.size() && committed.stream().anyMatch(KeyedMessages::hasApplicationKey)) {
			reportCollisions(hub, committed);
		}
		return applied;
	}

	private void reportCollisions(String hub, List<NewMessage> committed) {
		try {
			new IndexedAccess(this.transaction).read(() -> {
				this.keys.reportCollisions(this.jdbc, hub, committed);
				return true;
			});
		}
		catch (RuntimeException ex) {
			// The commit has succeeded, and must not be reported as failed
			logger.warn(
					"Hub '%s' has ignored a durable message because of its key, and could not compare it with the stored one: %s"
						.formatted(hub, ErrorText.rootMessage(ex)));
		}
	}

	/**
	 * Return the highest revision of a row that contains no part of a commit.
	 */
	private static long highestRevision(StateCommit commit) {
		long first = commit.save().revision();
		for (StateCommit.Change change : commit.changes()) {
			first = Math.min(first, change.revision());
		}
		return first - 1;
	}

	private static <T> List<Owned<T>> changes(List<StateCommit> commits, Class<T> type) {
		List<Owned<T>> changes = new ArrayList<>();
		for (StateCommit commit : commits) {
			for (StateCommit.Change change : commit.changes()) {
				if (type.isInstance(change.change())) {
					changes.add(new Owned<>(commit.save().id(), type.cast(change.change())));
				}
			}
		}
		return changes;
	}

	/**
	 * Insert messages in the current transaction.
	 */
	void add(String hub, List<NewMessage> messages) {
		if (this.add.execute(bindNew(new ArrayParameters(), hub, Owned.byNoProcess(messages))) < messages.size()) {
			this.keys.reportCollisions(this.jdbc, hub, messages);
		}
	}

	void remove(List<HandledMessage> messages) {
		this.transaction
			.executeSingle(() -> this.remove.execute(bindHandled(new ArrayParameters(), Owned.byNoProcess(messages))));
	}

	private static ArrayParameters bindHandled(ArrayParameters parameters, List<Owned<HandledMessage>> changes) {
		return parameters.texts(changes, Owned::owner)
			.numbers(changes, (each) -> each.change().id())
			.numbers(changes, (each) -> millis(each.change().keepKeyUntil()));
	}

	/**
	 * Bind the timeouts that messages cancel, and then the messages.
	 */
	private static ArrayParameters bindSent(ArrayParameters parameters, String hub, List<Owned<NewMessage>> changes) {
		List<Owned<NewMessage>> outcomes = changes.stream()
			.filter((each) -> each.change().cancelledKey() != null)
			.toList();
		parameters.texts(outcomes, Owned::owner).texts(outcomes, (each) -> each.change().cancelledKey()).value(hub);
		return bindNew(parameters, hub, changes);
	}

	private static ArrayParameters bindNew(ArrayParameters parameters, String hub, List<Owned<NewMessage>> changes) {
		List<NewMessage> messages = changes.stream().map(Owned::change).toList();
		return parameters.value(hub)
			.value(MessageRows.FORMAT)
			.texts(changes, Owned::owner)
			.texts(messages, NewMessage::processId)
			.numbers(messages, (message) -> (long) MessageRows.phase(message))
			.numbers(messages, (message) -> millis(message.dueAt()))
			.texts(messages, NewMessage::key)
			.texts(messages, NewMessage::name)
			.binaries(messages, NewMessage::body)
			.numbers(messages, (message) -> millis(message.sentAt()));
	}

	private static @Nullable Long millis(@Nullable Instant time) {
		return (time != null) ? time.toEpochMilli() : null;
	}

	/**
	 * A message change, and the id of the saved process or completed message on which the
	 * change depends.
	 */
	private record Owned<T>(String owner, T change) {

		static <T> List<Owned<T>> byNoProcess(List<T> changes) {
			return changes.stream().map((change) -> new Owned<>("", change)).toList();
		}

	}

}
