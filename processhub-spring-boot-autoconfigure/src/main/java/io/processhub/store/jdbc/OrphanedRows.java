/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.store.ListedProcess;
import io.processhub.store.SleepRequest;

/**
 * Passivates the rows of processes whose node is gone, without reading their state.
 */
final class OrphanedRows {

	private final JdbcTemplate jdbc;

	private final ReadCommittedTransactions transaction;

	private final String table;

	private final Clock clock;

	OrphanedRows(JdbcTemplate jdbc, ReadCommittedTransactions transaction, String table, Clock clock) {
		this.jdbc = jdbc;
		this.transaction = transaction;
		this.table = table;
		this.clock = clock;
	}

	Set<String> passivateIf(String hub, Collection<String> ids,
			Function<ListedProcess, @Nullable SleepRequest> decision) {
		return this.transaction.change(hub, ids.stream(), () -> {
			List<SleepRequest> requests = new ArrayList<>();
			RowsById.query(this.jdbc,
					"SELECT PROCESS_ID, INCARNATION, EPOCH, NODE_NAME, SPEC, PHASE, WAKE_AT, BOOK, UPDATED_AT FROM "
							+ RowsById.forLocking(this.jdbc, this.table),
					"AND PHASE < " + JdbcProcessStore.REMOVED + " " + StateRows.lockClause(this.jdbc), hub,
					new TreeSet<>(ids), (row) -> {
						SleepRequest request = decision.apply(new ListedProcess(JdbcProcessStore.process(row, 0),
								row.getInt(6) == JdbcProcessStore.PASSIVATED, MessageRows.time(row, 7), row.getBytes(8),
								Instant.ofEpochMilli(row.getLong(9))));
						if (request != null) {
							requests.add(request);
						}
					});
			passivate(hub, requests);
			return requests.stream().map(SleepRequest::id).collect(Collectors.toSet());
		});
	}

	/**
	 * Passivate locked rows under a new epoch. The revision changes as it does in
	 * {@link TakenRows}.
	 */
	private void passivate(String hub, List<SleepRequest> requests) {
		if (requests.isEmpty()) {
			return;
		}
		long now = this.clock.millis();
		this.jdbc.batchUpdate(
				"UPDATE " + this.table + " SET PHASE = " + JdbcProcessStore.PASSIVATED
						+ ", REVISION = CASE WHEN EPOCH = ? THEN REVISION ELSE -ABS(REVISION) END, "
						+ "EPOCH = ?, WAKE_AT = ?, UPDATED_AT = ? WHERE PROCESS_ID = ? AND HUB_ID = ?",
				requests.stream().map((request) -> {
					Instant wakeAt = request.wakeAt();
					return new @Nullable Object[] { request.epoch(), request.epoch(),
							(wakeAt != null) ? wakeAt.toEpochMilli() : null, now, request.id(), hub };
				}).toList());
	}

}
