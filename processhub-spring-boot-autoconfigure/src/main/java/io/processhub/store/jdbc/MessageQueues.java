/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.util.function.SingletonSupplier;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.store.MessageStore.Slice;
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

	private static final String SELECT = "SELECT PROCESS_ID, ID, MESSAGE_KEY, ATTEMPTS, CASE WHEN OCTET_LENGTH(BODY) <= "
			+ MAX_BATCHED_BODY_SIZE + " THEN BODY END AS SMALL_BODY";

	private final JdbcTemplate jdbc;

	private final String table;

	private final Supplier<String> product;

	private final PostgresqlStatement readByArray;

	private final PostgresqlStatement readBody;

	private final String selectBody;

	MessageQueues(JdbcTemplate jdbc, String table) {
		this.product = SingletonSupplier.of(() -> StoreTemplate.product(jdbc));
		this.readByArray = new PostgresqlStatement(Objects.requireNonNull(jdbc.getDataSource()),
				"SELECT M.* FROM UNNEST(?::TEXT[]) U (RECIPIENT), LATERAL (" + SELECT + " FROM " + table
						+ " WHERE PHASE = " + MessageRows.WAITING
						+ " AND HUB_ID = ? AND PROCESS_ID BETWEEN RECIPIENT AND RECIPIENT AND ID > ? "
						+ "ORDER BY PHASE, HUB_ID, PROCESS_ID, ID LIMIT ?) M");
		this.selectBody = "SELECT BODY FROM " + table + " WHERE ID = ? AND BODY IS NOT NULL";
		this.readBody = new PostgresqlStatement(Objects.requireNonNull(jdbc.getDataSource()), this.selectBody);
		this.jdbc = jdbc;
		this.table = table;
	}

	Map<String, Slice<StoredMessage>> read(String hub, List<String> processIds, long after, int limit) {
		Map<String, List<Row>> rows = new HashMap<>();
		RowCallbackHandler collector = (row) -> rows.computeIfAbsent(row.getString(1), (id) -> new ArrayList<>())
			.add(new Row(row.getLong(2), row.getString(3), row.getInt(4), row.getBytes(5)));
		if ("PostgreSQL".equals(this.product.get())) {
			this.readByArray.query(
					new ArrayParameters().texts(processIds, (id) -> id).value(hub).value(after).value(limit),
					collector);
		}
		else {
			String part = "(" + SELECT + ofProcess(MessageRows.WAITING, limit) + ")";
			this.jdbc.query(String.join(" UNION ALL ", Collections.nCopies(processIds.size(), part)), collector,
					processIds.stream().flatMap((id) -> Stream.of(hub, id, id, after)).toArray());
		}
		Map<String, Slice<StoredMessage>> queues = new HashMap<>();
		rows.forEach((id, found) -> queues.put(id, untilLarge(found, limit)));
		return queues;
	}

	private Slice<StoredMessage> untilLarge(List<Row> rows, int limit) {
		rows.sort(Comparator.comparingLong(Row::id));
		List<StoredMessage> messages = new ArrayList<>();
		for (Row row : rows) {
			byte[] body = row.body();
			if (body == null) {
				readBody(row.id(), (large) -> messages.add(row.with(large.getBytes(1))));
				return new Slice<>(messages, true);
			}
			messages.add(row.with(body));
		}
		return new Slice<>(messages, rows.size() == limit);
	}

	private void readBody(long id, RowCallbackHandler handler) {
		if ("PostgreSQL".equals(this.product.get())) {
			this.readBody.query(new ArrayParameters().value(id), handler);
		}
		else {
			this.jdbc.query(this.selectBody, handler, id);
		}
	}

	Slice<String> recipients(String hub, String after, int limit) {
		List<String> ids = this.jdbc.query("SELECT PROCESS_ID" + afterProcess(MessageRows.WAITING, limit),
				(row, number) -> row.getString(1), hub, after);
		return new Slice<>(ids.stream().distinct().toList(), ids.size() == limit);
	}

	List<MessageInfo> listOf(String hub, MessageStatus status, String processId, long after, int limit) {
		return list(status, ofProcess(phase(status), limit), hub, processId, processId, after);
	}

	List<MessageInfo> listAfter(String hub, MessageStatus status, String processId, int limit) {
		return list(status, afterProcess(phase(status), limit), hub, processId);
	}

	private static int phase(MessageStatus status) {
		return switch (status) {
			case WAITING, STUCK -> MessageRows.WAITING;
			case DELAYED -> MessageRows.DELAYED;
			case FAILED -> MessageRows.FAILED;
		};
	}

	private List<MessageInfo> list(MessageStatus status, String rest, Object... arguments) {
		return this.jdbc.query("SELECT ID, PROCESS_ID, NAME, MESSAGE_KEY, SENT_AT, DUE_AT, ATTEMPTS, LAST_ERROR" + rest,
				(row, number) -> new MessageInfo(row.getLong(1), row.getString(2), row.getString(3), row.getString(4),
						status, Instant.ofEpochMilli(row.getLong(5)), MessageRows.time(row, 6), row.getInt(7),
						row.getString(8)),
				arguments);
	}

	/**
	 * Return the clauses that select the messages of one process. The process id is
	 * matched with {@code BETWEEN} rather than {@code =}. With {@code =}, PostgreSQL
	 * could get the required order from the primary key, and would scan that whole index
	 * if it expects many messages for the process.
	 */
	private String ofProcess(int phase, int limit) {
		return range(phase, "PROCESS_ID BETWEEN ? AND ? AND ID > ?", "ID", limit);
	}

	private String afterProcess(int phase, int limit) {
		return range(phase, "PROCESS_ID > ?", "PROCESS_ID, ID", limit);
	}

	/**
	 * Return the clauses for an index range scan. H2 uses the order of an index only if
	 * {@code ORDER BY} names all its columns, whereas MariaDB does so only if the
	 * constant columns are left out.
	 */
	private String range(int phase, String condition, String varying, int limit) {
		boolean mysql = Set.of("MySQL", "MariaDB").contains(this.product.get());
		return " FROM " + this.table + (mysql ? " FORCE INDEX (BY_PROCESS)" : "") + " WHERE PHASE = " + phase
				+ " AND HUB_ID = ? AND " + condition + " ORDER BY "
				+ (mysql ? varying : "PHASE, HUB_ID, PROCESS_ID, ID") + " LIMIT " + limit;
	}

	private record Row(long id, @Nullable String key, int attempts, byte @Nullable [] body) {

		StoredMessage with(byte[] body) {
			return new StoredMessage(this.id, this.key, this.attempts, body);
		}

	}

}
