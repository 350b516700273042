/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.ArgumentPreparedStatementSetter;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.SqlParameterValue;
import org.springframework.jdbc.support.GeneratedKeyHolder;
import org.springframework.jdbc.support.KeyHolder;

import io.processhub.store.CompletedMessage;
import io.processhub.store.HandledMessage;
import io.processhub.store.MessageChange;
import io.processhub.store.MissingMessageException;
import io.processhub.store.NewMessage;
import io.processhub.store.RequestChange;
import io.processhub.store.StateCommit;
import io.processhub.store.StateSave;
import io.processhub.store.StoredMessage;

/**
 * Adds and removes the rows of durable messages within the current transaction.
 */
final class MessageRows {

	static final int WAITING = 0;

	static final int DELAYED = 1;

	static final int FAILED = 2;

	/**
	 * The phase of a handled message. Its row is kept until {@code DUE_AT}, so that
	 * another message with the same idempotency key is recognized as a duplicate.
	 */
	static final int HANDLED = 3;

	/**
	 * The version of the format of the {@code BODY} column, stored with each message.
	 */
	static final int FORMAT = 1;

	static final String IF_WAITING = " AND PHASE + 0 = " + WAITING;

	static final String IF_DELAYED = " AND PHASE + 0 = " + DELAYED;

	/**
	 * Selects the retained key of a handled message, but neither the pause of a task nor
	 * a row that {@link InnodbKeys} has marked as cancelled.
	 */
	static final String IF_RETAINED = " AND DUE_AT + 0 > 0 AND PHASE + 0 = " + HANDLED;

	/**
	 * A further condition whose parameter is the expected stamp, or 0 for any.
	 */
	static final String IF_STAMP = " AND ? IN (0, STAMP)";

	static final String RESET_RUNS = "STARTS = 0, PROBED_AT = NULL";

	/**
	 * Leaves only the key of a message. Without its stamp, the row no longer counts as
	 * the message that a node has read.
	 */
	static final String ERASE = "BODY = NULL, LAST_ERROR = NULL, STAMP = NULL, " + RESET_RUNS;

	private static final String VALUES = "(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, " + FORMAT + ", 0)";

	/**
	 * The number of small messages that share an {@code INSERT} in a large commit.
	 */
	private static final int ROWS_PER_INSERT = 250;

	private static final int SMALL_BODY = 4096;

	private final String table;

	private final StateRows states;

	private final MessageKeys keys;

	private final JournalRows journal;

	private final RequestRows requests;

	/**
	 * Whether the driver has run a batch without reporting its update counts, as that of
	 * MariaDB can with {@code useBulkStmts}. Required messages are then looked up.
	 */
	private volatile boolean countsUnknown;

	MessageRows(String table, StateRows states, MessageKeys keys, JournalRows journal, RequestRows requests) {
		this.table = table;
		this.states = states;
		this.keys = keys;
		this.journal = journal;
		this.requests = requests;
	}

	RequestRows requests() {
		return this.requests;
	}

	JournalRows journal() {
		return this.journal;
	}

	MessageKeys keys() {
		return this.keys;
	}

	/**
	 * Save the state of processes, and in the same transaction insert their journal
	 * entries and the messages that they have sent, remove those that they have handled,
	 * and change their requests. A commit is skipped entirely unless its process is
	 * running under the same epoch according to its row, and the row has not lost a save.
	 * @return for each commit, whether it was accepted
	 */
	List<Boolean> save(JdbcTemplate jdbc, String hub, List<StateCommit> commits) {
		Map<String, StateRows.Row> rows = this.states.lock(jdbc, hub,
				commits.stream().map((commit) -> commit.save().id()).toList());
		List<Boolean> accepted = new ArrayList<>();
		Map<String, StateSave> newest = new TreeMap<>();
		List<MessageChange> changes = new ArrayList<>();
		for (StateCommit commit : commits) {
			StateSave save = commit.save();
			StateRows.Row row = rows.get(save.id());
			boolean fits = row != null && row.accepts(save);
			accepted.add(fits);
			if (row != null && fits) {
				StateSave before = newest.get(save.id());
				long revision = (before != null) ? before.revision() : row.revision();
				if (save.revision() > revision) {
					changes.addAll(commit.missingFrom(revision));
					newest.put(save.id(), save);
				}
			}
		}
		// Remove first, so that a missing message leaves the state unchanged
		List<HandledMessage> handled = only(HandledMessage.class, changes);
		if (this.countsUnknown) {
			checkRequired(jdbc, hub, handled.stream().filter(HandledMessage::required).toList());
		}
		remove(jdbc, handled);
		if (!newest.isEmpty()) {
			this.states.replace(jdbc, hub, List.copyOf(newest.values()));
		}
		this.journal.add(jdbc, hub,
				only(NewMessage.class, changes).stream().filter(NewMessage::isJournalEntry).toList());
		changes.removeIf(JournalRows::isEntry);
		this.requests.apply(jdbc, hub, only(RequestChange.class, changes));
		add(jdbc, hub, only(NewMessage.class, changes));
		return accepted;
	}

	private void checkRequired(JdbcTemplate jdbc, String hub, List<HandledMessage> required) {
		Map<Long, Long> stamps = lockUnhandled(jdbc, hub, required.stream().map(HandledMessage::id).sorted().toList());
		for (HandledMessage message : required) {
			if (!take(stamps, message)) {
				throw new MissingMessageException(message.id());
			}
		}
	}

	private static <T> List<T> only(Class<T> type, List<MessageChange> changes) {
		return changes.stream().filter(type::isInstance).map(type::cast).toList();
	}

	void add(JdbcTemplate jdbc, String hub, List<NewMessage> messages) {
		int from = 0;
		for (int i = 0; i < messages.size(); i++) {
			NewMessage message = messages.get(i);
			if (this.keys.isReplacement(message)) {
				addUnlessDuplicate(jdbc, hub, messages.subList(from, i));
				this.keys.replace(jdbc, hub, message, () -> this.keys.find(jdbc, hub, message),
						() -> insert(jdbc, hub, message) != null);
				from = i + 1;
			}
		}
		addUnlessDuplicate(jdbc, hub, messages.subList(from, messages.size()));
	}

	private void addUnlessDuplicate(JdbcTemplate jdbc, String hub, List<NewMessage> messages) {
		for (int from = 0; from < messages.size(); from += ROWS_PER_INSERT) {
			addChunk(jdbc, hub, messages.subList(from, Math.min(from + ROWS_PER_INSERT, messages.size())));
		}
	}

	private void addChunk(JdbcTemplate jdbc, String hub, List<NewMessage> messages) {
		String insert = insertStatement();
		List<Object[]> rows = messages.stream().map((message) -> values(hub, message)).toList();
		String skipDuplicate = messages.stream().anyMatch((message) -> message.key() != null)
				? skipDuplicateClause(jdbc) : "";
		if (skipDuplicate != null) {
			// In a JDBC batch, a receipt would cost a round trip on MySQL
			if ((rows.size() == ROWS_PER_INSERT || messages.stream().anyMatch(CommitReceipt::isReceipt))
					&& messages.stream().allMatch((each) -> each.body().length <= SMALL_BODY)) {
				jdbc.update(insert + (", " + VALUES).repeat(rows.size() - 1) + skipDuplicate,
						rows.stream().flatMap(Arrays::stream).toArray());
			}
			else {
				JdbcProcessStore.update(jdbc, insert + skipDuplicate, rows);
			}
			// The update counts of MySQL and MariaDB do not show which rows were skipped
			this.keys.reportCollisions(jdbc, hub, messages);
			return;
		}
		for (int i = 0; i < rows.size(); i++) {
			try {
				jdbc.update(insert, rows.get(i));
			}
			catch (DuplicateKeyException ex) {
				this.keys.reportCollision(jdbc, hub, messages.get(i));
			}
		}
	}

	/**
	 * Insert a single message.
	 * @return its id, or {@code null} if a message with its key exists
	 */
	@Nullable Long insert(JdbcTemplate jdbc, String hub, NewMessage message) {
		String statement = insertStatement()
				+ ((message.key() != null) ? Objects.requireNonNullElse(skipDuplicateClause(jdbc), "") : "");
		KeyHolder keys = new GeneratedKeyHolder();
		try {
			// Name the generated column "id" in lower case, because the PostgreSQL driver
			// quotes the name, which makes it case-sensitive
			jdbc.update((connection) -> {
				PreparedStatement insert = connection.prepareStatement(statement, new String[] { "id" });
				new ArgumentPreparedStatementSetter(values(hub, message)).setValues(insert);
				return insert;
			}, keys);
		}
		catch (DuplicateKeyException ex) {
			return null;
		}
		Number id = keys.getKey();
		return (id != null && id.longValue() != 0) ? id.longValue() : null;
	}

	/**
	 * Insert a message of the current transaction again so that it gets a new, higher id.
	 * Does nothing if the original insert has been rolled back.
	 */
	void reinsert(JdbcTemplate jdbc, String hub, long id) {
		List<NewMessage> found = jdbc.query(
				"SELECT PROCESS_ID, MESSAGE_KEY, NAME, BODY, SENT_AT, DUE_AT, REQUEST_ID FROM " + this.table
						+ " WHERE ID = ?",
				(row, number) -> new NewMessage(row.getString(1), row.getString(2), row.getString(3), row.getBytes(4),
						Instant.ofEpochMilli(row.getLong(5)), time(row, 6), row.getString(7)),
				id);
		if (!found.isEmpty()) {
			jdbc.update("DELETE FROM " + this.table + " WHERE ID = ?", id);
			insert(jdbc, hub, found.get(0));
		}
	}

	private String insertStatement() {
		return "INSERT INTO " + this.table + " (HUB_ID, PROCESS_ID, PHASE, DUE_AT, MESSAGE_KEY, NAME, BODY, "
				+ "SENT_AT, REQUEST_ID, STAMP, FORMAT, FAILED_ATTEMPTS) VALUES " + VALUES;
	}

	static int phase(NewMessage message) {
		if (CommitReceipt.isReceipt(message) || message.isCallReply()) {
			return HANDLED;
		}
		return (message.dueAt() != null) ? DELAYED : WAITING;
	}

	private static Object[] values(String hub, NewMessage message) {
		return new Object[] { hub, message.processId(), phase(message), time(message.dueAt()),
				new SqlParameterValue(Types.VARCHAR, message.key()), message.name(), message.body(),
				message.sentAt().toEpochMilli(), new SqlParameterValue(Types.VARCHAR, message.requestId()),
				newStamp() };
	}

	/**
	 * Return the {@linkplain StoredMessage#stamp() stamp} for a new message. It must not
	 * depend on the content, because a commit that is repeated on a promoted standby can
	 * give its messages other ids.
	 */
	static long newStamp() {
		return ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
	}

	/**
	 * Return the clause that makes an insert skip a duplicate idempotency key, or
	 * {@code null} if the database has none. On PostgreSQL, a duplicate key error would
	 * abort the transaction.
	 */
	private static @Nullable String skipDuplicateClause(JdbcTemplate jdbc) {
		return Dialect.of(jdbc).skipDuplicate("(MESSAGE_KEY, HUB_ID) WHERE MESSAGE_KEY IS NOT NULL", "FORMAT");
	}

	/**
	 * Remove handled messages.
	 * @throws MissingMessageException if a required message is missing
	 */
	void remove(JdbcTemplate jdbc, List<HandledMessage> messages) {
		if (messages.isEmpty()) {
			return;
		}
		String where = " WHERE ID = ?" + IF_STAMP + " AND (? = 0 OR MESSAGE_KEY = ?)";
		Map<Boolean, List<HandledMessage>> kept = messages.stream()
			.sorted(Comparator.comparingLong(HandledMessage::id))
			.collect(Collectors.partitioningBy((message) -> message.keepKeyUntil() != null));
		remove(jdbc, "DELETE FROM " + this.table + where, kept.getOrDefault(false, List.of()));
		remove(jdbc, "UPDATE " + this.table + " SET PHASE = " + HANDLED + ", DUE_AT = ?, " + ERASE + where,
				kept.getOrDefault(true, List.of()));
	}

	private void remove(JdbcTemplate jdbc, String statement, List<HandledMessage> messages) {
		if (messages.isEmpty()) {
			return;
		}
		int[] counts = jdbc.batchUpdate(statement, messages.stream().map(MessageRows::removalArguments).toList());
		for (int i = 0; i < counts.length; i++) {
			if (counts[i] == Statement.SUCCESS_NO_INFO) {
				this.countsUnknown = true;
			}
			else if (counts[i] == 0 && messages.get(i).required()) {
				throw new MissingMessageException(messages.get(i).id());
			}
		}
	}

	private static Object[] removalArguments(HandledMessage message) {
		Object[] all = { time(message.keepKeyUntil()), message.id(), message.stamp(), (message.key() != null) ? 1 : 0,
				new SqlParameterValue(Types.VARCHAR, message.key()) };
		return (message.keepKeyUntil() != null) ? all : Arrays.copyOfRange(all, 1, all.length);
	}

	/**
	 * Record a failed attempt.
	 * @return {@code false} if the message is not waiting, or already has that attempt
	 */
	boolean fail(JdbcTemplate jdbc, StoredMessage message, int attempts, String error, @Nullable Instant retryAt) {
		return jdbc.update(
				"UPDATE " + this.table + " SET PHASE = ?, DUE_AT = ?, FAILED_ATTEMPTS = ?, LAST_ERROR = ?, "
						+ RESET_RUNS + " WHERE ID = ? AND FAILED_ATTEMPTS < ?" + IF_WAITING + IF_STAMP,
				(retryAt != null) ? DELAYED : FAILED, time(retryAt), attempts, error, message.id(), attempts,
				message.stamp()) > 0;
	}

	/**
	 * Replace messages with their outcomes, unless they have been handled or deleted.
	 * @return for each message, whether it was replaced
	 */
	List<Boolean> complete(JdbcTemplate jdbc, String hub, List<CompletedMessage> messages) {
		// Lock processes before messages, as save() does, to avoid deadlocks
		List<String> fenced = messages.stream()
			.filter((each) -> each.epoch() != 0)
			.map(CompletedMessage::processId)
			.toList();
		Map<String, StateRows.Row> owners = fenced.isEmpty() ? Map.of() : this.states.lock(jdbc, hub, fenced);
		Map<Long, Long> open = lockUnhandled(jdbc, hub,
				messages.stream().map((each) -> each.message().id()).sorted().toList());
		List<Boolean> results = new ArrayList<>();
		List<CompletedMessage> accepted = new ArrayList<>();
		for (CompletedMessage message : messages) {
			StateRows.Row owner = owners.get(message.processId());
			boolean completed = (message.epoch() == 0 || (owner != null && owner.epoch() == message.epoch()))
					&& take(open, message.message());
			results.add(completed);
			if (completed) {
				accepted.add(message);
			}
		}
		remove(jdbc, accepted.stream().map(CompletedMessage::message).toList());
		add(jdbc, hub, accepted.stream().map(CompletedMessage::outcome).filter(Objects::nonNull).toList());
		return results;
	}

	private static boolean take(Map<Long, Long> stamps, HandledMessage message) {
		return (message.stamp() == 0) ? stamps.remove(message.id()) != null
				: stamps.remove(message.id(), message.stamp());
	}

	/**
	 * Lock those of the given messages that have not been handled.
	 * @return the stamps by message id
	 */
	private Map<Long, Long> lockUnhandled(JdbcTemplate jdbc, String hub, List<Long> ids) {
		Map<Long, Long> found = new HashMap<>();
		RowsById.query(jdbc, "SELECT ID, STAMP FROM " + RowsById.forLocking(jdbc, this.table), "ID",
				"AND PHASE + 0 <> " + HANDLED + " ORDER BY ID FOR UPDATE", hub, ids,
				(row) -> found.put(row.getLong(1), row.getLong(2)));
		return found;
	}

	Optional<Long> find(JdbcTemplate jdbc, String hub, String key, String condition) {
		return jdbc.query("SELECT ID" + byKey() + condition, (row, number) -> row.getLong(1), key, hub)
			.stream()
			.findFirst();
	}

	boolean cancel(JdbcTemplate jdbc, String hub, String key) {
		if (jdbc.update("DELETE" + byKey() + IF_DELAYED, key, hub) > 0) {
			return true;
		}
		jdbc.update("DELETE" + byKey() + IF_RETAINED, key, hub);
		return false;
	}

	private String byKey() {
		return " FROM " + this.table + " WHERE MESSAGE_KEY = ? AND HUB_ID = ?";
	}

	/**
	 * Return a time parameter with an explicit SQL type. Otherwise Spring would ask the
	 * database for the type of each {@code null} value.
	 */
	static SqlParameterValue time(@Nullable Instant time) {
		return new SqlParameterValue(Types.BIGINT, (time != null) ? time.toEpochMilli() : null);
	}

	static @Nullable Instant time(ResultSet row, int column) throws SQLException {
		long millis = row.getLong(column);
		return row.wasNull() ? null : Instant.ofEpochMilli(millis);
	}

}
