/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;

import javax.sql.DataSource;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;

import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;
import io.processhub.store.CommitReader;
import io.processhub.store.CompletedMessage;
import io.processhub.store.HandledMessage;
import io.processhub.store.KeyedMessages;
import io.processhub.store.NewMessage;
import io.processhub.store.RequestChange;
import io.processhub.store.StateCommit;
import io.processhub.store.StateSave;
import io.processhub.store.jdbc.PostgresqlBatchStatements.Part;

/**
 * Writes a batch of states or messages to PostgreSQL with a single statement. This class
 * covers the usual case only. {@link StateRows} and {@link MessageRows} handle very large
 * batches, replacements, transactions of the application, and rows that do not have the
 * expected epoch and revision.
 */
final class PostgresqlBatches {

	private static final Log logger = EscapingLog.of(PostgresqlBatches.class);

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

	private final ReadCommittedTransactions transaction;

	private final Clock clock;

	private final JdbcTemplate jdbc;

	private final MessageKeys keys;

	private final MessageQueues queues;

	private final PostgresqlBatchStatements statements;

	PostgresqlBatches(DataSource dataSource, ReadCommittedTransactions transaction, String prefix, MessageKeys keys,
			Clock clock) {
		this.transaction = transaction;
		this.clock = clock;
		this.jdbc = new StoreTemplate(dataSource);
		this.keys = keys;
		this.queues = new MessageQueues(this.jdbc, prefix + "MESSAGE");
		this.statements = new PostgresqlBatchStatements(dataSource, transaction.locks(), prefix);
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
			results.add(saved.contains(commit.save().id()) || others.next());
		}
		return results;
	}

	private boolean fitsIntoOneStatement(List<StateCommit> commits) {
		Set<String> ids = new HashSet<>();
		Set<String> requestIds = new HashSet<>();
		long size = 0;
		for (StateCommit commit : commits) {
			ids.add(commit.save().id());
			size += length(commit.save().state().state()) + length(commit.save().state().calls());
			for (StateCommit.Change change : commit.changes()) {
				if (this.keys.isReplacement(change.change())
						|| (change.change() instanceof RequestChange request && !requestIds.add(request.requestId()))) {
					return false;
				}
				size += switch (change.change()) {
					case NewMessage message -> message.body().length;
					case RequestChange.Accept request -> request.body().length;
					default -> 0;
				};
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
		Set<Part> parts = EnumSet.of(Part.SAVE);
		ArrayParameters parameters = new ArrayParameters();
		List<Owned<HandledMessage>> handled = changes(commits, HandledMessage.class);
		bindRequired(parts, parameters, handled);
		parameters.value(this.clock.millis())
			.texts(saves, StateSave::id)
			.numbers(saves, StateSave::epoch)
			.numbers(saves, StateSave::base)
			.numbers(sorted, PostgresqlBatches::highestRevision)
			.numbers(saves, StateSave::revision)
			.numbers(saves, (save) -> (long) save.state().version())
			.binaries(saves, (save) -> save.state().state())
			.binaries(saves, (save) -> save.state().calls())
			.value(hub);
		List<Owned<NewMessage>> sent = changes(commits, NewMessage.class);
		bindHandled(parts, parameters, null, handled);
		PostgresqlRequests.bind(parts, parameters, hub, changes(commits, RequestChange.class));
		bindSent(parts, parameters, hub, sent);
		List<NewMessage> entries = JournalRows.entriesOf(commits);
		if (!entries.isEmpty()) {
			parts.add(Part.JOURNAL);
			JournalRows.bind(parameters, hub, entries);
		}
		return commit(hub, this.statements.get(parts), parameters, commits.size(), sent, reader);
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
		if (!this.transaction.isPostgresql() || messages.isEmpty() || messages.size() > MAX_COMPLETED
				|| messages.stream().anyMatch((each) -> each.epoch() != 0)
				|| handled.stream().map(Owned::owner).distinct().count() < messages.size()
				|| outcomes.stream().mapToLong((each) -> each.change().body().length).sum() > MAX_SIZE) {
			return fallback.get();
		}
		Set<Part> parts = EnumSet.of(Part.COMPLETE);
		ArrayParameters parameters = new ArrayParameters();
		bindHandled(parts, parameters, hub, handled);
		bindSent(parts, parameters, hub, outcomes);
		Set<String> completed = commit(hub, this.statements.get(parts), parameters, messages.size(), outcomes, reader);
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
	static long highestRevision(StateCommit commit) {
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
				if (type.isInstance(change.change()) && !JournalRows.isEntry(change.change())) {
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
		if (this.statements.get(EnumSet.of(Part.ADD))
			.execute(bindNew(new ArrayParameters(), hub, Owned.byNoProcess(messages))) < messages.size()) {
			this.keys.reportCollisions(this.jdbc, hub, messages);
		}
	}

	void remove(List<HandledMessage> messages) {
		Set<Part> parts = EnumSet.noneOf(Part.class);
		ArrayParameters parameters = new ArrayParameters();
		bindHandled(parts, parameters, null, Owned.byNoProcess(messages));
		if (!parts.isEmpty()) {
			this.transaction.executeSingle(() -> this.statements.get(parts).execute(parameters));
		}
	}

	private static void bindRequired(Set<Part> parts, ArrayParameters parameters, List<Owned<HandledMessage>> changes) {
		List<Owned<HandledMessage>> rows = changes.stream().filter((each) -> each.change().required()).toList();
		if (!rows.isEmpty()) {
			parts.add(Part.REQUIRE);
			parameters.texts(rows, Owned::owner)
				.numbers(rows, (each) -> each.change().id())
				.numbers(rows, (each) -> each.change().stamp());
		}
	}

	/**
	 * Add the parts that remove messages.
	 * @param hub the hub for a statement with {@link Part#COMPLETE}, otherwise
	 * {@code null}
	 */
	private static void bindHandled(Set<Part> parts, ArrayParameters parameters, @Nullable String hub,
			List<Owned<HandledMessage>> changes) {
		for (Part part : List.of(Part.DELETE, Part.KEEP)) {
			List<Owned<HandledMessage>> rows = changes.stream()
				.filter((each) -> (each.change().keepKeyUntil() != null) == (part == Part.KEEP))
				.sorted(Comparator.comparingLong((each) -> each.change().id()))
				.toList();
			if (rows.isEmpty()) {
				continue;
			}
			parts.add(part);
			parameters.texts(rows, Owned::owner)
				.numbers(rows, (each) -> each.change().id())
				.numbers(rows, (each) -> each.change().stamp())
				.texts(rows, (each) -> each.change().key());
			if (part == Part.KEEP) {
				parameters.numbers(rows, (each) -> millis(each.change().keepKeyUntil()));
			}
			if (hub != null) {
				parameters.value(hub);
			}
		}
	}

	private static void bindSent(Set<Part> parts, ArrayParameters parameters, String hub,
			List<Owned<NewMessage>> changes) {
		if (!changes.isEmpty()) {
			parts.add(Part.ADD);
			bindNew(parameters, hub, changes);
		}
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
			.numbers(messages, (message) -> millis(message.sentAt()))
			.texts(messages, NewMessage::requestId)
			.numbers(messages, (message) -> MessageRows.newStamp());
	}

	private static @Nullable Long millis(@Nullable Instant time) {
		return (time != null) ? time.toEpochMilli() : null;
	}

	/**
	 * A message change, and the id of the saved process or completed message on which the
	 * change depends.
	 */
	record Owned<T>(String owner, T change) {

		static <T> List<Owned<T>> byNoProcess(List<T> changes) {
			return changes.stream().map((change) -> new Owned<>("", change)).toList();
		}

	}

}
