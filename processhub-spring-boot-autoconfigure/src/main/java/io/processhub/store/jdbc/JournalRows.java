/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;

import io.processhub.store.MessageChange;
import io.processhub.store.NewMessage;
import io.processhub.store.StateCommit;
import io.processhub.store.StoredJournalEntry;

/**
 * Inserts, reads and deletes the rows of journals within the current transaction. An
 * entry is inserted only while the row of its process is locked, so the generated ids of
 * a journal are in the order of the commits.
 */
final class JournalRows {

	private static final int ROWS_PER_DELETE = 2000;

	private static final int ROWS_PER_INSERT = 100;

	private static final String COLUMNS = " (HUB_ID, PROCESS_ID, RECORDED_AT, EXPIRES_AT, BODY) ";

	/**
	 * Deletes rows by their physical addresses, which saves an index lookup for each row.
	 * An address is unique only within a partition, so the id is compared too.
	 */
	private static final String POSTGRESQL_DELETE = """
			WITH FOUND AS (SELECT CTID AS ADDRESS, ID, EXPIRES_AT FROM %1$s %2$s),
			DELETED AS (DELETE FROM %1$s WHERE CTID = ANY (ARRAY(SELECT ADDRESS FROM FOUND))
			AND (ID IN (SELECT ID FROM FOUND)) IS TRUE)
			SELECT COUNT(*), MAX(EXPIRES_AT) FROM FOUND""";

	private final String table;

	JournalRows(String table) {
		this.table = table;
	}

	static boolean isEntry(MessageChange change) {
		return change instanceof NewMessage message && message.isJournalEntry();
	}

	static List<NewMessage> entriesOf(List<StateCommit> commits) {
		List<NewMessage> entries = new ArrayList<>();
		for (StateCommit commit : commits) {
			for (StateCommit.Change change : commit.changes()) {
				if (isEntry(change.change())) {
					entries.add((NewMessage) change.change());
				}
			}
		}
		return entries;
	}

	/**
	 * Return an insert for PostgreSQL, whose parameters are {@linkplain #bind arrays}.
	 * @param condition selects entries by their process id, which is named {@code OWNER}
	 */
	String insertFromArrays(String condition) {
		return "INSERT INTO " + this.table + COLUMNS + "SELECT ?, U.* FROM (SELECT UNNEST(?::TEXT[]), "
				+ "UNNEST(?::INT8[]), UNNEST(?::INT8[]), UNNEST(?::BYTEA[])) U (OWNER, RECORDED_AT, EXPIRES_AT, BODY) "
				+ "WHERE " + condition;
	}

	static ArrayParameters bind(ArrayParameters parameters, String hub, List<NewMessage> entries) {
		return parameters.value(hub)
			.texts(entries, NewMessage::processId)
			.numbers(entries, (entry) -> entry.sentAt().toEpochMilli())
			.numbers(entries, JournalRows::expiresAt)
			.binaries(entries, NewMessage::body);
	}

	private static long expiresAt(NewMessage entry) {
		return Objects.requireNonNull(entry.dueAt()).toEpochMilli();
	}

	void add(JdbcTemplate jdbc, String hub, List<NewMessage> entries) {
		for (int from = 0; from < entries.size(); from += ROWS_PER_INSERT) {
			List<NewMessage> rows = entries.subList(from, Math.min(from + ROWS_PER_INSERT, entries.size()));
			List<Object> arguments = new ArrayList<>();
			rows.forEach((entry) -> Collections.addAll(arguments, hub, entry.processId(), entry.sentAt().toEpochMilli(),
					expiresAt(entry), entry.body()));
			// Only a batch reports a statement that is too large as a permanent failure
			jdbc.batchUpdate("INSERT INTO " + this.table + COLUMNS + "VALUES " + repeat("(?, ?, ?, ?, ?)", rows),
					Collections.singletonList(arguments.toArray()));
		}
	}

	List<StoredJournalEntry> read(JdbcTemplate jdbc, String hub, String id, long after, boolean newestFirst, int limit,
			Instant now) {
		// MySQL could otherwise scan the entries of all processes in the order of their
		// ids

		return jdbc.query(
				"SELECT ID, RECORDED_AT, BODY FROM " + Dialect.of(jdbc).ignoringIndex(this.table, "PRIMARY")
						+ " WHERE PROCESS_ID = ? AND HUB_ID = ? AND EXPIRES_AT + 0 > ? AND "
						+ (newestFirst ? "ID < ? ORDER BY ID DESC" : "ID > ? ORDER BY ID") + " LIMIT " + limit,
				(row, number) -> new StoredJournalEntry(row.getLong(1), Instant.ofEpochMilli(row.getLong(2)),
						row.getBytes(3)),
				id, hub, now.toEpochMilli(), (newestFirst && after == 0) ? Long.MAX_VALUE : after);
	}

	/**
	 * Delete a batch of the entries of processes.
	 * @return whether entries may remain
	 */
	boolean deleteOf(JdbcTemplate jdbc, String hub, List<String> ids) {
		for (int from = 0; from < ids.size(); from += RowsById.BATCH_SIZE) {
			List<String> some = ids.subList(from, Math.min(from + RowsById.BATCH_SIZE, ids.size()));
			if (delete(jdbc, "WHERE PROCESS_ID IN (" + repeat("?", some) + ") AND HUB_ID = ? ORDER BY PROCESS_ID",
					Stream.concat(some.stream(), Stream.of(hub)).toArray())
				.full()) {
				return true;
			}
		}
		return false;
	}

	Deletion deleteExpired(JdbcTemplate jdbc, long from, long until) {
		return delete(jdbc, "WHERE EXPIRES_AT BETWEEN ? AND ? ORDER BY EXPIRES_AT", from, until);
	}

	private Deletion delete(JdbcTemplate jdbc, String selection, Object... arguments) {
		String limited = selection + " LIMIT " + ROWS_PER_DELETE;
		if (Dialect.of(jdbc) instanceof PostgresqlDialect) {
			return jdbc.queryForObject(POSTGRESQL_DELETE.formatted(this.table, limited),
					(row, number) -> new Deletion(row.getInt(1) == ROWS_PER_DELETE, row.getLong(2)), arguments);
		}
		Map<Long, Long> expiries = new TreeMap<>();
		RowCallbackHandler collector = (row) -> expiries.put(row.getLong(1), row.getLong(2));
		jdbc.query("SELECT ID, EXPIRES_AT FROM " + this.table + " " + limited, collector, arguments);
		List<Long> ids = List.copyOf(expiries.keySet());
		for (int from = 0; from < ids.size(); from += RowsById.BATCH_SIZE) {
			List<Long> some = ids.subList(from, Math.min(from + RowsById.BATCH_SIZE, ids.size()));
			Dialect.of(jdbc).deleteByIds(jdbc, this.table, some);
		}
		return new Deletion(ids.size() == ROWS_PER_DELETE, ids.isEmpty() ? 0 : Collections.max(expiries.values()));
	}

	private static String repeat(String placeholder, List<?> values) {
		return String.join(", ", Collections.nCopies(values.size(), placeholder));
	}

	/**
	 * The result of deleting a batch.
	 *
	 * @param full whether the batch had the maximum size
	 * @param lastExpiry the highest {@code EXPIRES_AT} in the batch
	 */
	record Deletion(boolean full, long lastExpiry) {
	}

}
