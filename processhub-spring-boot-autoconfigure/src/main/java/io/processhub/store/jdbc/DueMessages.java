/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.store.EntryLockedException;
import io.processhub.store.MessageStore.Slice;

/**
 * Releases the delayed messages that are due, and deletes expired idempotency keys. Rows
 * that another transaction has locked are left for a later call.
 */
final class DueMessages {

	private static final String IS_IDLE = """
			SELECT (SELECT ID FROM %1$s WHERE DUE_AT <= ? AND HUB_ID || '' = ? ORDER BY DUE_AT, ID LIMIT 1) IS NULL
			AND (SELECT ID FROM %1$s WHERE PHASE = %2$s AND HUB_ID = ? ORDER BY PROCESS_ID, ID LIMIT 1) IS NULL
			AND (SELECT 1 FROM %3$s WHERE DUE_AT <= ? AND HUB_ID || '' = ? ORDER BY DUE_AT LIMIT 1) IS NULL""";

	private final PostgresqlStatement idleCheck;

	private final JdbcTemplate jdbc;

	private final IndexedAccess access;

	private final String table;

	DueMessages(JdbcTemplate jdbc, IndexedAccess access, String table, String requestTable) {
		this.jdbc = jdbc;
		this.access = access;
		this.table = table;
		this.idleCheck = new PostgresqlStatement(Objects.requireNonNull(jdbc.getDataSource()),
				IS_IDLE.formatted(table, MessageRows.WAITING, requestTable));
	}

	/**
	 * Return whether no message is due or waiting, and no request is due. For PostgreSQL
	 * only.
	 */
	boolean isIdle(String hub, Instant now) {
		AtomicBoolean idle = new AtomicBoolean();
		this.idleCheck.query(new ArrayParameters().value(now.toEpochMilli())
			.value(hub)
			.value(hub)
			.value(now.toEpochMilli())
			.value(hub), (row) -> idle.set(row.getBoolean(1)));
		return idle.get();
	}

	Slice<String> release(String hub, Instant now, int limit) {
		List<Due> changed = new ArrayList<>();
		Due last = new Due(0, 0, 0, "");
		boolean more = true;
		// Continue only after a page of locked rows, which would otherwise hide the rest
		while (more && changed.isEmpty()) {
			List<Due> page = read(hub, last, now, limit);
			more = page.size() == limit;
			last = more ? page.get(limit - 1) : last;
			changed.addAll(change("UPDATE " + this.table + " SET PHASE = " + MessageRows.WAITING + ", DUE_AT = NULL",
					hub, MessageRows.DELAYED, page));
			changed.addAll(change("DELETE FROM " + this.table, hub, MessageRows.HANDLED, page));
		}
		return new Slice<>(changed.stream()
			.filter((row) -> row.phase() == MessageRows.DELAYED)
			.map(Due::processId)
			.distinct()
			.toList(), more);
	}

	private List<Due> read(String hub, Due after, Instant now, int limit) {
		// The lower bound also keeps H2 from scanning the rows whose DUE_AT is NULL
		return this.access.read(() -> this.jdbc.query(
				"SELECT ID, PHASE, DUE_AT, PROCESS_ID FROM " + this.table
						+ " WHERE DUE_AT BETWEEN ? AND ? AND (DUE_AT + 0 > ? OR ID + 0 > ?) AND HUB_ID = ? "
						+ "ORDER BY DUE_AT, ID LIMIT " + limit,
				(row, number) -> new Due(row.getLong(1), row.getInt(2), row.getLong(3), row.getString(4)), after.at(),
				now.toEpochMilli(), after.at(), after.id(), hub));
	}

	/**
	 * Apply a statement to the due rows with the given phase, unless another node has
	 * changed them since they were read.
	 * @return the rows that were not locked
	 */
	private List<Due> change(String statement, String hub, int phase, List<Due> page) {
		List<Due> rows = page.stream().filter((row) -> row.phase() == phase).toList();
		try {
			return rows.isEmpty() ? rows : this.access.change(() -> {
				Set<Long> ids = RowsById.lockFree(this.jdbc, this.table, "ID", Long.class, hub,
						rows.stream().map(Due::id).toList());
				List<Due> free = rows.stream().filter((row) -> ids.contains(row.id())).toList();
				JdbcProcessStore.update(this.jdbc, statement + " WHERE ID = ? AND DUE_AT = ? AND PHASE + 0 = " + phase,
						free.stream().map((row) -> new Object[] { row.id(), row.at() }).toList());
				return free;
			});
		}
		catch (EntryLockedException ex) {
			// InnoDB can lock the index entry of a key without locking its row
			return List.of();
		}
	}

	private record Due(long id, int phase, long at, String processId) {
	}

}
