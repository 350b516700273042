/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Types;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.SqlParameterValue;

import io.processhub.store.RunRecord;
import io.processhub.store.RunUpdate;

/**
 * Reads and writes the {@linkplain RunRecord run records} of waiting messages in the
 * current transaction.
 */
final class MessageRuns {

	private final JdbcTemplate jdbc;

	private final String table;

	private final String update;

	MessageRuns(JdbcTemplate jdbc, String table) {
		this.jdbc = jdbc;
		this.table = table;
		this.update = "UPDATE " + table + " SET STARTS = ?, PROBED_AT = ? WHERE ID = ?" + MessageRows.IF_STAMP
				+ MessageRows.IF_WAITING;
	}

	Map<Long, RunRecord> find(String hub, Collection<Long> ids) {
		Map<Long, RunRecord> records = new HashMap<>();
		RowsById.query(this.jdbc, "SELECT ID, STARTS, PROBED_AT FROM " + this.table, "ID", MessageRows.IF_WAITING, hub,
				ids, (row) -> records.put(row.getLong(1), new RunRecord(row.getInt(2), row.getLong(3))));
		return records;
	}

	int[] update(List<RunUpdate> updates) {
		// Lock the rows in the order of their ids, to avoid deadlocks
		return this.jdbc.batchUpdate(this.update,
				updates.stream()
					.sorted(Comparator.comparingLong(RunUpdate::id))
					.map((each) -> arguments(each).toArray())
					.toList());
	}

	int compareAndSet(RunRecord expected, RunUpdate change) {
		return this.jdbc.update(this.update + " AND STARTS = ? AND COALESCE(PROBED_AT, 0) = ?",
				Stream.concat(arguments(change), Stream.of(expected.starts(), expected.probedAt())).toArray());
	}

	private static Stream<Object> arguments(RunUpdate update) {
		long probedAt = update.record().probedAt();
		return Stream.of(update.record().starts(),
				new SqlParameterValue(Types.BIGINT, (probedAt != 0) ? probedAt : null), update.id(), update.stamp());
	}

}
