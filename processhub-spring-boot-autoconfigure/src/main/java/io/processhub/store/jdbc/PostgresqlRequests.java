/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import io.processhub.store.RequestChange;
import io.processhub.store.RequestChange.Accept;
import io.processhub.store.RequestChange.Cancel;
import io.processhub.store.RequestChange.Close;
import io.processhub.store.RequestChange.Open;
import io.processhub.store.RequestChange.ReportFailure;
import io.processhub.store.StoredRequest;
import io.processhub.store.TakeRequest;
import io.processhub.store.TakenRequests;
import io.processhub.store.jdbc.PostgresqlBatchStatements.Part;
import io.processhub.store.jdbc.PostgresqlBatches.Owned;

/**
 * The counterpart of {@link RequestRows} for the single statements of PostgreSQL. In the
 * templates, the first argument is the table prefix, and the fourth the condition on the
 * owner of a change.
 *
 * @see PostgresqlBatchStatements
 */
final class PostgresqlRequests {

	static final String OPEN = """
			INSERT INTO %1$sREQUEST (HUB_ID, STATUS, FAILURE_REPORTED, REQUESTER, REQUEST_ID, NAME, TYPE, RECIPIENT,
				SENT_AT, DEADLINE, DUE_AT)
			SELECT ?, 'SENT', FALSE, U.*, U.DEADLINE
			FROM (SELECT UNNEST(?::TEXT[]), UNNEST(?::TEXT[]), UNNEST(?::TEXT[]), UNNEST(?::TEXT[]), UNNEST(?::TEXT[]),
				UNNEST(?::INT8[]), UNNEST(?::INT8[])) U (OWNER, ID, NAME, TYPE, RECIPIENT, SENT_AT, DEADLINE)
			WHERE %4$s""";

	static final String CHANGE = """
			UPDATE %1$sREQUEST R SET STATUS = COALESCE(U.STATUS, R.STATUS), BODY = COALESCE(U.BODY, R.BODY),
				CANCELLATION = COALESCE(U.CANCELLATION, R.CANCELLATION), DUE_AT = LEAST(U.DUE_AT, R.DUE_AT),
				FAILURE_REPORTED = R.FAILURE_REPORTED OR U.REPORTED = 1
			FROM (SELECT UNNEST(?::TEXT[]), UNNEST(?::TEXT[]), UNNEST(?::TEXT[]), UNNEST(?::BYTEA[]), UNNEST(?::TEXT[]),
				UNNEST(?::INT8[]), UNNEST(?::INT8[])) U (OWNER, ID, STATUS, BODY, CANCELLATION, DUE_AT, REPORTED)
			WHERE R.REQUEST_ID = ANY (ARRAY[U.ID]) AND R.HUB_ID || '' = ? AND %4$s""";

	static final String CLOSE = """
			DELETE FROM %1$sREQUEST R USING (SELECT UNNEST(?::TEXT[]), UNNEST(?::TEXT[])) U (OWNER, ID)
			WHERE R.REQUEST_ID = ANY (ARRAY[U.ID]) AND R.HUB_ID || '' = ? AND %4$s""";

	private static final String AMONG = " = ANY (?::TEXT[]) AND HUB_ID || '' = ?";

	private final PostgresqlStatement read;

	PostgresqlRequests(DataSource dataSource, String table) {
		this.read = new PostgresqlStatement(dataSource,
				"SELECT " + RequestRows.OPEN_COLUMNS + " FROM " + table + " WHERE REQUESTER" + AMONG
						+ RequestRows.IF_OWNED + " UNION ALL SELECT " + RequestRows.AWAITING_COLUMNS + " FROM " + table
						+ " WHERE RECIPIENT" + AMONG + RequestRows.IF_AWAITING);
	}

	/**
	 * Return the query for the requests of processes. It must follow the statement that
	 * takes their rows, whose own snapshot lacks a commit that it has waited for.
	 * @param byProcess receives the requests
	 */
	PostgresqlStatement.Query read(String hub, List<TakeRequest> taken, Map<String, TakenRequests> byProcess) {
		return new PostgresqlStatement.Query(this.read,
				new ArrayParameters().texts(taken, TakeRequest::id).value(hub).texts(taken, TakeRequest::id).value(hub),
				(row) -> RequestRows.collect(row, byProcess));
	}

	/**
	 * Add the parts that change requests.
	 * @param changes at most one change for each request
	 */
	static void bind(Set<Part> parts, ArrayParameters parameters, String hub, List<Owned<RequestChange>> changes) {
		List<Open> opened = new ArrayList<>();
		List<Owned<RequestChange>> changed = new ArrayList<>();
		List<Owned<RequestChange>> closed = new ArrayList<>();
		changes.stream().sorted(Comparator.comparing((each) -> each.change().requestId())).forEach((each) -> {
			switch (each.change()) {
				case Open open -> opened.add(open);
				case Accept _, Cancel _, ReportFailure _ -> changed.add(each);
				case Close _ -> closed.add(each);
			}
		});
		if (!opened.isEmpty()) {
			parts.add(Part.OPEN_REQUESTS);
			parameters.value(hub)
				.texts(opened, Open::requester)
				.texts(opened, Open::requestId)
				.texts(opened, Open::name)
				.texts(opened, Open::type)
				.texts(opened, Open::recipient)
				.numbers(opened, (open) -> millis(open.sentAt()))
				.numbers(opened, (open) -> millis(open.deadline()));
		}
		if (!changed.isEmpty()) {
			parts.add(Part.CHANGE_REQUESTS);
			List<RequestChange> rows = changed.stream().map(Owned::change).toList();
			parameters.texts(changed, Owned::owner)
				.texts(rows, RequestChange::requestId)
				.texts(rows, (row) -> (row instanceof Accept accept) ? accept.status().name() : null)
				.binaries(rows, (row) -> (row instanceof Accept accept) ? accept.body() : null)
				.texts(rows, (row) -> (row instanceof Cancel) ? StoredRequest.Cancellation.REQUESTED.name() : null)
				.numbers(rows, (row) -> millis(dueAt(row)))
				.numbers(rows, (row) -> (row instanceof ReportFailure) ? 1L : 0L)
				.value(hub);
		}
		if (!closed.isEmpty()) {
			parts.add(Part.CLOSE_REQUESTS);
			parameters.texts(closed, Owned::owner).texts(closed, (each) -> each.change().requestId()).value(hub);
		}
	}

	private static @Nullable Instant dueAt(RequestChange change) {
		return switch (change) {
			case Accept accept -> accept.overdueAt();
			case Cancel _ -> StoredRequest.IMMEDIATELY;
			default -> null;
		};
	}

	private static @Nullable Long millis(@Nullable Instant time) {
		return (time != null) ? time.toEpochMilli() : null;
	}

}
