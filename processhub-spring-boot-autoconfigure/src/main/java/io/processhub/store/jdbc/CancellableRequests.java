/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Stream;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;

import io.processhub.store.CompletedMessage;
import io.processhub.store.HandledMessage;
import io.processhub.store.NewMessage;
import io.processhub.store.RequestCancellation;
import io.processhub.store.RequestKeys;
import io.processhub.store.StoredMessage;

/**
 * Begins and cancels requests within the current transaction. Both lock the row of the
 * request, so a cancellation sees every attempt that has been admitted. Rows that another
 * transaction has locked are left for a later call.
 */
final class CancellableRequests {

	private static final int PAGE = 250;

	private static final int MAX_BYTES = 4 << 20;

	private static final int RANGES_PER_QUERY = 32;

	private static final String IN_RANGE = " WHERE MESSAGE_KEY >= ? AND MESSAGE_KEY < ? AND HUB_ID = ? AND BODY IS NOT NULL";

	private static final String END_OF_RANGE = "~";

	private final String table;

	private final MessageRows rows;

	CancellableRequests(String table, MessageRows rows) {
		this.table = table;
		this.rows = rows;
	}

	Set<Long> begin(JdbcTemplate jdbc, String hub, Collection<Long> ids) {
		Map<Long, String> keys = new TreeMap<>();
		RowsById.query(jdbc, "SELECT ID, MESSAGE_KEY FROM " + this.table, "ID",
				"AND PHASE + 0 = " + MessageRows.WAITING, hub, lock(jdbc, hub, ids),
				(row) -> keys.put(row.getLong(1), row.getString(2)));
		// The id of a request that the database has lost may belong to another message
		keys.values().removeIf((key) -> !RequestKeys.matches(key));
		List<String> prefixes = keys.values()
			.stream()
			.flatMap((key) -> RequestCancellation.prefixesFor(key).stream())
			.distinct()
			.toList();
		queryRanges(jdbc, "SELECT ID, BODY FROM " + this.table + IN_RANGE, hub, prefixes, (row) -> {
			RequestCancellation cancellation = RequestCancellation.of(row.getLong(1), row.getBytes(2));
			keys.entrySet().removeIf((request) -> cancellation.covers(request.getKey(), request.getValue()));
		});
		JdbcProcessStore.update(jdbc, "UPDATE " + this.table + " SET MESSAGE_KEY = ? WHERE ID = ?",
				keys.entrySet()
					.stream()
					.filter((request) -> !RequestKeys.hasBegun(request.getValue()))
					.map((request) -> new Object[] { RequestKeys.toBegun(request.getValue(), request.getKey()),
							request.getKey() })
					.toList());
		return keys.keySet();
	}

	Set<Long> cancel(JdbcTemplate jdbc, String hub, List<RequestCancellation> cancellations,
			BiFunction<RequestCancellation, StoredMessage, Optional<NewMessage>> outcomes) {
		Selection selection = new Selection();
		List<Long> applied = new ArrayList<>();
		for (RequestCancellation cancellation : cancellations) {
			if (!selection.isFull()) {
				List<Row> covered = findCovered(jdbc, hub, cancellation);
				covered.forEach((row) -> selection.offer(row, cancellation));
				if (covered.isEmpty()) {
					applied.add(cancellation.id());
				}
			}
		}
		Map<Long, CompletedMessage> completed = new TreeMap<>();
		RowsById.query(jdbc, "SELECT ID, MESSAGE_KEY, ATTEMPTS, BODY, PROCESS_ID FROM " + this.table, "ID",
				"AND BODY IS NOT NULL", hub, lock(jdbc, hub, selection.byId.keySet()), (row) -> {
					long id = row.getLong(1);
					Optional<NewMessage> outcome = outcomes.apply(Objects.requireNonNull(selection.byId.get(id)),
							new StoredMessage(id, row.getString(2), row.getInt(3), row.getBytes(4)));
					completed.put(id, new CompletedMessage(new HandledMessage(id, null), outcome.orElse(null),
							row.getString(5), 0));
				});
		this.rows.complete(jdbc, hub, List.copyOf(completed.values()), false);
		this.rows.remove(jdbc, lock(jdbc, hub, applied).stream().map((id) -> new HandledMessage(id, null)).toList());
		return completed.keySet();
	}

	/**
	 * Return the first rows that a cancellation covers. Later requests with the same name
	 * may be in between.
	 */
	private List<Row> findCovered(JdbcTemplate jdbc, String hub, RequestCancellation cancellation) {
		List<Row> covered = new ArrayList<>();
		String from = cancellation.keyPrefix();
		while (true) {
			List<Row> page = jdbc.query(
					"SELECT ID, MESSAGE_KEY, OCTET_LENGTH(BODY) FROM " + this.table + IN_RANGE
							+ " ORDER BY MESSAGE_KEY LIMIT " + PAGE,
					(row, number) -> new Row(row.getLong(1), row.getString(2), row.getInt(3)), from,
					cancellation.keyPrefix() + END_OF_RANGE, hub);
			page.stream().filter((row) -> cancellation.covers(row.id(), row.key())).forEach(covered::add);
			if (page.size() < PAGE || covered.size() >= PAGE) {
				return covered;
			}
			from = page.get(PAGE - 1).key();
		}
	}

	/**
	 * Add a cancellation for each of the given removed processes that has requests.
	 */
	void cancelAll(JdbcTemplate jdbc, String hub, Collection<String> requesters, Instant now) {
		List<String> prefixes = requesters.stream().map(RequestKeys::prefixOf).toList();
		List<NewMessage> cancellations = new ArrayList<>();
		queryRanges(jdbc, "SELECT MESSAGE_KEY FROM " + this.table + IN_RANGE + " ORDER BY MESSAGE_KEY LIMIT 1", hub,
				prefixes, (row) -> {
					// All prefixes have the same length
					String prefix = row.getString(1).substring(0, prefixes.get(0).length());
					cancellations.add(RequestCancellation.toMessage(prefix, UUID.randomUUID().toString(), now));
				});
		this.rows.add(jdbc, hub, cancellations);
	}

	private Set<Long> lock(JdbcTemplate jdbc, String hub, Collection<Long> ids) {
		return RowsById.lockFree(jdbc, this.table, "ID", Long.class, hub, ids);
	}

	private static void queryRanges(JdbcTemplate jdbc, String query, String hub, List<String> prefixes,
			RowCallbackHandler handler) {
		for (int from = 0; from < prefixes.size(); from += RANGES_PER_QUERY) {
			List<String> some = prefixes.subList(from, Math.min(from + RANGES_PER_QUERY, prefixes.size()));
			jdbc.query(String.join(" UNION ALL ", Collections.nCopies(some.size(), "(" + query + ")")), handler,
					some.stream().flatMap((prefix) -> Stream.of(prefix, prefix + END_OF_RANGE, hub)).toArray());
		}
	}

	private record Row(long id, String key, int bytes) {
	}

	/**
	 * The rows that one transaction cancels.
	 */
	private static final class Selection {

		private final Map<Long, RequestCancellation> byId = new TreeMap<>();

		private int bytes;

		boolean isFull() {
			return this.byId.size() >= PAGE || this.bytes >= MAX_BYTES;
		}

		void offer(Row row, RequestCancellation cancellation) {
			if (!isFull() && this.byId.putIfAbsent(row.id(), cancellation) == null) {
				this.bytes += row.bytes();
			}
		}

	}

}
