/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

import javax.sql.DataSource;

import io.processhub.store.StoredState;
import io.processhub.store.TakeRequest;
import io.processhub.store.TakeResult;
import io.processhub.store.TakenRequests;

/**
 * Takes a batch of rows on PostgreSQL with a single statement, if each row is either
 * missing or has a lower epoch. Otherwise the statement changes nothing, and
 * {@link TakenRows} handles the whole batch. A partial commit would lose the information
 * which rows are new if the rest of the batch had to be retried.
 *
 * @see PostgresqlBatchStatements
 */
final class PostgresqlTakes {

	/**
	 * A row with the same epoch is not usual, because the network may delay this
	 * statement until a retry has taken the row and the process has been passivated
	 * again.
	 */
	private static final String TAKE = """
			WITH REQUESTS AS (SELECT U.*, P.EPOCH IS NULL AS MISSING,
			CASE WHEN P.EPOCH IS NULL THEN U.CAUSE <> 'WOKEN'
			ELSE P.PHASE <> %3$d AND P.EPOCH < U.EPOCH AND (P.INCARNATION = U.INCARNATION OR U.CAUSE = 'STARTED')
			END AS USUAL
			FROM UNNEST(?::TEXT[], ?::INT8[], ?::INT8[], ?::INT8[], ?::TEXT[], ?::BYTEA[], ?::TEXT[])
			U (ID, SLOT, INCARNATION, EPOCH, NODE, SPEC, CAUSE)
			LEFT JOIN LATERAL (SELECT PHASE, INCARNATION, EPOCH FROM %1$s
			WHERE PROCESS_ID = U.ID AND HUB_ID || '' = ? FOR NO KEY UPDATE) P ON TRUE),
			ACCEPTED AS (SELECT * FROM REQUESTS WHERE (SELECT BOOL_AND(USUAL) FROM REQUESTS)),
			UPDATED AS (UPDATE %1$s P SET PHASE = %2$d, REVISION = -ABS(P.REVISION), EPOCH = A.EPOCH,
			INCARNATION = A.INCARNATION, NODE_NAME = A.NODE, SPEC = A.SPEC, WAKE_AT = NULL, UPDATED_AT = ?
			FROM ACCEPTED A WHERE NOT A.MISSING AND P.PROCESS_ID = ANY (ARRAY[A.ID]) AND P.HUB_ID || '' = ?
			RETURNING A.ID, P.EPOCH, P.STATE_VERSION, P.STATE, P.BOOK),
			INSERTED AS (INSERT INTO %1$s (PROCESS_ID, SLOT, PHASE, INCARNATION, EPOCH, REVISION, NODE_NAME, FORMAT,
			SPEC, STATE_VERSION, UPDATED_AT, HUB_ID)
			SELECT ID, SLOT, %2$d, INCARNATION, EPOCH, 0, NODE, %4$d, SPEC, 0, ?, ? FROM ACCEPTED WHERE MISSING)
			SELECT *, FALSE FROM UPDATED UNION ALL SELECT ID, EPOCH, 0, NULL, NULL, TRUE FROM ACCEPTED WHERE MISSING""";

	private final ReadCommittedTransactions transaction;

	private final Clock clock;

	private final PostgresqlStatement take;

	private final PostgresqlRequests requests;

	PostgresqlTakes(DataSource dataSource, ReadCommittedTransactions transaction, String table,
			PostgresqlRequests requests, Clock clock) {
		this.requests = requests;
		this.transaction = transaction;
		this.clock = clock;
		this.take = new PostgresqlStatement(dataSource, transaction.locks(), String.format(Locale.ROOT, TAKE, table,
				JdbcProcessStore.RUNNING, JdbcProcessStore.REMOVED, TakenRows.FORMAT));
	}

	/**
	 * Take all of the rows, or none.
	 * @param requests the requests, sorted by process id
	 * @return the results by process id, if the rows have been taken
	 */
	Optional<Map<String, TakeResult>> tryTake(String hub, List<TakeRequest> requests) {
		if (!this.transaction.isPostgresql() || requests.stream().anyMatch((request) -> request.copy() != null)) {
			return Optional.empty();
		}
		ArrayParameters parameters = parameters(hub, requests);
		Map<String, TakeResult> results = new HashMap<>();
		Map<String, TakenRequests> taken = new HashMap<>();
		this.transaction
			.executeSingle(() -> this.take.query(parameters,
					(row) -> results.put(row.getString(1), new TakeResult(row.getLong(2), false,
							new StoredState(row.getInt(3), row.getBytes(4), row.getBytes(5)), row.getBoolean(6))),
					this.requests.read(hub, requests, taken)));
		return results.isEmpty() ? Optional.empty() : Optional.of(RequestRows.merge(results, taken));
	}

	private ArrayParameters parameters(String hub, List<TakeRequest> requests) {
		long now = this.clock.millis();
		return new ArrayParameters().texts(requests, TakeRequest::id)
			.numbers(requests, (request) -> (long) request.slot())
			.numbers(requests, TakeRequest::incarnation)
			.numbers(requests, TakeRequest::epoch)
			.texts(requests, TakeRequest::node)
			.binaries(requests, TakeRequest::spec)
			.texts(requests, (request) -> request.cause().name())
			.value(hub)
			.value(now)
			.value(hub)
			.value(now)
			.value(hub);
	}

}
