/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.util.function.SingletonSupplier;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.store.CommitReader;
import io.processhub.store.MessageStore.Slice;
import io.processhub.store.QueueHead;
import io.processhub.store.QueueRead;
import io.processhub.store.StoredMessage;

/**
 * Reads the durable messages of processes from the message table. Each statement scans
 * one short range of one index in index order, regardless of the size of the table.
 */
final class MessageQueues {

	/**
	 * The maximum body size in bytes for batch reads. Larger messages are read one at a
	 * time.
	 */
	private static final int MAX_BATCHED_BODY_SIZE = 16 * 1024;

	private static final int MAX_UNION_PARTS = 32;

	private static final String SELECT = "SELECT PROCESS_ID, ID, MESSAGE_KEY, FAILED_ATTEMPTS, CASE WHEN OCTET_LENGTH(BODY) <= "
			+ MAX_BATCHED_BODY_SIZE + " THEN BODY END AS SMALL_BODY, STAMP";

	private final JdbcTemplate jdbc;

	private final String table;

	private final Supplier<Dialect> dialect;

	private final PostgresqlStatement readByArray;

	private final PostgresqlStatement readBody;

	private final String selectBody;

	MessageQueues(JdbcTemplate jdbc, String table) {
		this.dialect = SingletonSupplier.of(() -> Dialect.of(jdbc));
		this.readByArray = new PostgresqlStatement(Objects.requireNonNull(jdbc.getDataSource()),
				"SELECT M.* FROM (SELECT UNNEST(?::TEXT[]), UNNEST(?::INT8[]), UNNEST(?::INT8[])) "
						+ "U (RECIPIENT, AFTER_ID, MAX_ROWS), LATERAL (" + SELECT + " FROM " + table + " WHERE PHASE = "
						+ MessageRows.WAITING
						+ " AND HUB_ID = ? AND PROCESS_ID BETWEEN RECIPIENT AND RECIPIENT AND ID > AFTER_ID "
						+ "ORDER BY PHASE, HUB_ID, PROCESS_ID, ID LIMIT MAX_ROWS) M");
		this.selectBody = "SELECT BODY FROM " + table + " WHERE ID = ? AND BODY IS NOT NULL";
		this.readBody = new PostgresqlStatement(Objects.requireNonNull(jdbc.getDataSource()), this.selectBody);
		this.jdbc = jdbc;
		this.table = table;
	}

	/**
	 * Read the messages of several processes.
	 * @param maxLarge the number of large messages to read, each with a query of its own
	 */
	Map<String, Slice<StoredMessage>> read(String hub, List<QueueRead> reads, int maxLarge) {
		Result result = new Result(reads, maxLarge);
		if (this.dialect.get() instanceof PostgresqlDialect) {
			byArray(hub, reads, result).execute();
		}
		else {
			for (int from = 0; from < reads.size(); from += MAX_UNION_PARTS) {
				List<QueueRead> some = reads.subList(from, Math.min(from + MAX_UNION_PARTS, reads.size()));
				this.jdbc.query(
						some.stream()
							.map((read) -> "(" + SELECT + ofProcess(MessageRows.WAITING, read.limit()) + ")")
							.collect(Collectors.joining(" UNION ALL ")),
						result,
						some.stream()
							.flatMap((read) -> Stream.of(hub, read.processId(), read.processId(), read.after()))
							.toArray());
			}
		}
		return result.toSlices();
	}

	/**
	 * Let a commit on PostgreSQL read messages. Large messages are left to a later read,
	 * because no query may fail after the commit has succeeded.
	 * @param commit executes the query, if there is one, and returns whether all its
	 * changes preceded the query
	 */
	void readInCommit(String hub, CommitReader reader, Predicate<PostgresqlStatement.@Nullable Query> commit) {
		List<QueueRead> reads = reader.begin();
		Result result = new Result(reads, 0);
		if (commit.test(reads.isEmpty() ? null : byArray(hub, reads, result))) {
			reader.onRead(result.toSlices());
		}
	}

	private PostgresqlStatement.Query byArray(String hub, List<QueueRead> reads, Result result) {
		return new PostgresqlStatement.Query(this.readByArray,
				new ArrayParameters().texts(reads, QueueRead::processId)
					.numbers(reads, QueueRead::after)
					.numbers(reads, (read) -> (long) read.limit())
					.value(hub),
				result);
	}

	private void readBody(long id, RowCallbackHandler handler) {
		if (this.dialect.get() instanceof PostgresqlDialect) {
			this.readBody.query(new ArrayParameters().value(id), handler);
		}
		else {
			this.jdbc.query(this.selectBody, handler, id);
		}
	}

	Slice<String> recipients(String hub, String after, int limit) {
		Slice<QueueHead> heads = heads(hub, after, limit);
		return new Slice<>(heads.items().stream().map(QueueHead::processId).toList(), heads.more());
	}

	Slice<QueueHead> heads(String hub, String after, int limit) {
		List<QueueHead> rows = this.jdbc.query("SELECT PROCESS_ID, ID" + afterProcess(MessageRows.WAITING, limit),
				(row, number) -> new QueueHead(row.getString(1), row.getLong(2)), hub, after);
		Map<String, QueueHead> heads = new LinkedHashMap<>();
		rows.forEach((row) -> heads.putIfAbsent(row.processId(), row));
		return new Slice<>(List.copyOf(heads.values()), rows.size() == limit);
	}

	List<MessageInfo> listOf(String hub, MessageStatus status, String processId, long after, int limit) {
		return list(status, ofProcess(phase(status), limit), hub, processId, processId, after);
	}

	List<MessageInfo> listAfter(String hub, MessageStatus status, String processId, int limit) {
		return list(status, afterProcess(phase(status), limit), hub, processId);
	}

	static int phase(MessageStatus status) {
		return switch (status) {
			case WAITING, STUCK -> MessageRows.WAITING;
			case DELAYED -> MessageRows.DELAYED;
			case FAILED -> MessageRows.FAILED;
		};
	}

	private List<MessageInfo> list(MessageStatus status, String rest, Object... arguments) {
		return this.jdbc.query(
				"SELECT ID, PROCESS_ID, NAME, MESSAGE_KEY, SENT_AT, DUE_AT, FAILED_ATTEMPTS, LAST_ERROR, STARTS" + rest,
				(row, number) -> new MessageInfo(row.getLong(1), row.getString(2), row.getString(3), row.getString(4),
						status, Instant.ofEpochMilli(row.getLong(5)), MessageRows.time(row, 6), row.getInt(7),
						row.getString(8), row.getInt(9)),
				arguments);
	}

	/**
	 * Return the clauses that select the messages of one process. The process id is
	 * matched with {@code BETWEEN} rather than {@code =}. With {@code =}, PostgreSQL
	 * could get the required order from the primary key, and would scan that whole index
	 * if it expects many messages for the process.
	 */
	private String ofProcess(int phase, int limit) {
		return range(phase, "PROCESS_ID BETWEEN ? AND ? AND ID > ?", "PHASE, HUB_ID, PROCESS_ID", "ID", limit);
	}

	private String afterProcess(int phase, int limit) {
		return range(phase, "PROCESS_ID > ?", "PHASE, HUB_ID", "PROCESS_ID, ID", limit);
	}

	/**
	 * Return the clauses for an index range scan. H2 uses the order of an index only if
	 * {@code ORDER BY} names all its columns, whereas MariaDB does so only if the
	 * constant columns are left out.
	 */
	private String range(int phase, String condition, String constant, String varying, int limit) {
		Dialect dialect = this.dialect.get();
		return " FROM " + dialect.usingIndex(this.table, "BY_PROCESS") + " WHERE PHASE = " + phase
				+ " AND HUB_ID = ? AND " + condition + " ORDER BY " + dialect.indexOrder(constant, varying) + " LIMIT "
				+ limit;
	}

	/**
	 * Collects the rows of a read.
	 */
	private final class Result implements RowCallbackHandler {

		private final Map<String, List<Row>> rows = new HashMap<>();

		private final List<QueueRead> reads;

		private int remainingLarge;

		Result(List<QueueRead> reads, int maxLarge) {
			this.reads = reads;
			this.remainingLarge = maxLarge;
		}

		@Override
		public void processRow(ResultSet row) throws SQLException {
			this.rows.computeIfAbsent(row.getString(1), (id) -> new ArrayList<>())
				.add(new Row(row.getLong(2), row.getString(3), row.getInt(4), row.getBytes(5), row.getLong(6)));
		}

		Map<String, Slice<StoredMessage>> toSlices() {
			Map<String, Slice<StoredMessage>> queues = new HashMap<>();
			for (QueueRead read : this.reads) {
				List<Row> found = this.rows.get(read.processId());
				if (found != null) {
					queues.put(read.processId(), untilLarge(found, read.limit()));
				}
			}
			return queues;
		}

		private Slice<StoredMessage> untilLarge(List<Row> found, int limit) {
			found.sort(Comparator.comparingLong(Row::id));
			List<StoredMessage> messages = new ArrayList<>();
			for (Row row : found) {
				byte[] body = row.body();
				if (body == null) {
					if (this.remainingLarge-- > 0) {
						readBody(row.id(), (large) -> messages.add(row.with(large.getBytes(1))));
					}
					return new Slice<>(messages, true);
				}
				messages.add(row.with(body));
			}
			return new Slice<>(messages, found.size() == limit);
		}

	}

	private record Row(long id, @Nullable String key, int attempts, byte @Nullable [] body, long stamp) {

		StoredMessage with(byte[] body) {
			return new StoredMessage(this.id, this.key, this.attempts, body, this.stamp);
		}

	}

}
