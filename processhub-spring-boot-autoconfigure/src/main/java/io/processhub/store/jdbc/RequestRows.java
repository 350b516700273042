/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.jdbc.core.SqlParameterValue;

import io.processhub.store.OpenRequest;
import io.processhub.store.RequestChange;
import io.processhub.store.RequestChange.Accept;
import io.processhub.store.RequestChange.Cancel;
import io.processhub.store.RequestChange.Close;
import io.processhub.store.RequestChange.Open;
import io.processhub.store.RequestChange.ReportFailure;
import io.processhub.store.TakeResult;
import io.processhub.store.TakenRequests;

/**
 * Reads and changes the rows of requests within the transactions of their processes. Rows
 * are changed only by primary key, so that InnoDB locks no gaps.
 */
final class RequestRows {

	static final String BY_ID = " WHERE REQUEST_ID = ? AND HUB_ID = ?";

	/**
	 * Excludes the requests of an earlier process with the same id.
	 */
	static final String IF_OWNED = " AND (CANCELLATION IS NULL OR CANCELLATION <> 'REQUESTER_DELETED')";

	static final String IF_AWAITING = " AND STATUS = 'AWAITING_RESULT'";

	/**
	 * The columns of {@link #collect}, for the requests that a process has made.
	 */
	static final String OPEN_COLUMNS = "REQUESTER, REQUEST_ID, NAME, NAME_HASH, FAILURE_REPORTED, NULL";

	/**
	 * The columns of {@link #collect}, for the requests that wait for a process.
	 */
	static final String AWAITING_COLUMNS = "RECIPIENT, REQUEST_ID, NULL, NULL, FALSE, BODY";

	private static final int ROWS_PER_INSERT = 250;

	private static final String VALUES = "(?, ?, ?, ?, ?, ?, 'SENT', FALSE, ?, ?, ?)";

	private final String table;

	RequestRows(String table) {
		this.table = table;
	}

	String table() {
		return this.table;
	}

	/**
	 * Apply changes. The order of their kinds is the one in which they can happen to a
	 * request.
	 */
	void apply(JdbcTemplate jdbc, String hub, List<RequestChange> changes) {
		if (changes.isEmpty()) {
			return;
		}
		insert(jdbc, hub, only(Open.class, changes));
		JdbcProcessStore.update(jdbc,
				"UPDATE " + this.table + " SET STATUS = ?, BODY = ?, "
						+ "DUE_AT = CASE WHEN DUE_AT IS NULL OR DUE_AT > ? THEN ? ELSE DUE_AT END" + BY_ID,
				only(Accept.class, changes).stream()
					.map((each) -> new Object[] { each.status().name(), each.body(), MessageRows.time(each.overdueAt()),
							MessageRows.time(each.overdueAt()), each.requestId(), hub })
					.toList());
		update(jdbc, hub, "CANCELLATION = 'REQUESTED', DUE_AT = 0", ids(Cancel.class, changes));
		update(jdbc, hub, "FAILURE_REPORTED = TRUE", ids(ReportFailure.class, changes));
		delete(jdbc, hub, ids(Close.class, changes));
	}

	private void insert(JdbcTemplate jdbc, String hub, List<Open> requests) {
		for (int from = 0; from < requests.size(); from += ROWS_PER_INSERT) {
			List<Open> some = requests.subList(from, Math.min(from + ROWS_PER_INSERT, requests.size()));
			jdbc.update(
					"INSERT INTO " + this.table + " (REQUEST_ID, HUB_ID, REQUESTER, NAME, TYPE, RECIPIENT, STATUS, "
							+ "FAILURE_REPORTED, SENT_AT, DEADLINE, DUE_AT) VALUES "
							+ String.join(", ", Collections.nCopies(some.size(), VALUES)),
					some.stream()
						.flatMap((each) -> Stream.of(each.requestId(), hub, each.requester(),
								new SqlParameterValue(Types.VARCHAR, each.name()), each.type(), each.recipient(),
								each.sentAt().toEpochMilli(), MessageRows.time(each.deadline()),
								MessageRows.time(each.deadline())))
						.toArray());
		}
	}

	/**
	 * Return the changes of one kind, in the order in which their rows are to be locked.
	 */
	private static <T extends RequestChange> List<T> only(Class<T> type, List<RequestChange> changes) {
		return changes.stream()
			.filter(type::isInstance)
			.map(type::cast)
			.sorted(Comparator.comparing(RequestChange::requestId))
			.toList();
	}

	private static List<String> ids(Class<? extends RequestChange> type, List<RequestChange> changes) {
		return only(type, changes).stream().map(RequestChange::requestId).toList();
	}

	void update(JdbcTemplate jdbc, String hub, String assignments, Collection<String> ids) {
		byIds(jdbc, "UPDATE " + this.table + " SET " + assignments, hub, ids);
	}

	void delete(JdbcTemplate jdbc, String hub, Collection<String> ids) {
		byIds(jdbc, "DELETE FROM " + this.table, hub, ids);
	}

	private static void byIds(JdbcTemplate jdbc, String statement, String hub, Collection<String> ids) {
		JdbcProcessStore.update(jdbc, statement + BY_ID, ids.stream().map((id) -> new Object[] { id, hub }).toList());
	}

	/**
	 * Add their requests to the results of the processes that the current transaction has
	 * taken.
	 */
	Map<String, TakeResult> addTo(JdbcTemplate jdbc, String hub, Map<String, TakeResult> results) {
		Map<String, TakenRequests> requests = new HashMap<>();
		List<String> ids = results.entrySet()
			.stream()
			.filter((result) -> result.getValue().state() != null && !result.getValue().created())
			.map(Map.Entry::getKey)
			.toList();
		queryBothSides(jdbc, hub, ids, OPEN_COLUMNS, AWAITING_COLUMNS, (row) -> collect(row, requests));
		return merge(results, requests);
	}

	static void collect(ResultSet row, Map<String, TakenRequests> byProcess) throws SQLException {
		TakenRequests requests = byProcess.computeIfAbsent(row.getString(1),
				(id) -> new TakenRequests(new ArrayList<>(), new LinkedHashMap<>()));
		byte[] body = row.getBytes(6);
		if (body != null) {
			requests.awaiting().put(row.getString(2), body);
			return;
		}
		String name = row.getString(3);
		// The requests of a fan-out share the string
		if (name != null && !requests.open().isEmpty() && name.equals(requests.open().getLast().name())) {
			name = requests.open().getLast().name();
		}
		requests.open().add(new OpenRequest(row.getString(2), name, row.getString(4), row.getBoolean(5)));
	}

	static Map<String, TakeResult> merge(Map<String, TakeResult> results, Map<String, TakenRequests> requests) {
		requests.forEach((id, taken) -> results.computeIfPresent(id, (key, result) -> result.withRequests(taken)));
		return results;
	}

	/**
	 * Change the requests of processes that the current transaction has removed.
	 */
	void onRemoved(JdbcTemplate jdbc, String hub, Collection<String> processIds) {
		Map<String, Set<String>> ids = new HashMap<>();
		queryBothSides(jdbc, hub, processIds,
				"REQUEST_ID, CASE WHEN NAME IS NULL AND NAME_HASH IS NULL THEN 'PLAIN' ELSE 'NAMED' END",
				"REQUEST_ID, 'CHILD'",
				(row) -> ids.computeIfAbsent(row.getString(2), (kind) -> new TreeSet<>()).add(row.getString(1)));
		delete(jdbc, hub, ids.getOrDefault("PLAIN", Set.of()));
		update(jdbc, hub, "CANCELLATION = 'REQUESTER_DELETED', DUE_AT = 0", ids.getOrDefault("NAMED", Set.of()));
		update(jdbc, hub, "STATUS = 'RECIPIENT_DELETED', DUE_AT = 0", ids.getOrDefault("CHILD", Set.of()));
	}

	/**
	 * Query the requests that processes have made, and those that wait for their results.
	 */
	void queryBothSides(JdbcTemplate jdbc, String hub, Collection<String> processIds, String openColumns,
			String awaitingColumns, RowCallbackHandler handler) {
		List<String> all = List.copyOf(processIds);
		for (int from = 0; from < all.size(); from += RowsById.BATCH_SIZE) {
			List<String> some = all.subList(from, Math.min(from + RowsById.BATCH_SIZE, all.size()));
			String among = " IN (" + String.join(", ", Collections.nCopies(some.size(), "?")) + ") AND HUB_ID = ?";
			jdbc.query(
					"SELECT " + openColumns + " FROM " + this.table + " WHERE REQUESTER" + among + IF_OWNED
							+ " UNION ALL SELECT " + awaitingColumns + " FROM " + this.table + " WHERE RECIPIENT"
							+ among + IF_AWAITING,
					handler, Stream.of(some, List.of(hub), some, List.of(hub)).flatMap(List::stream).toArray());
		}
	}

}
