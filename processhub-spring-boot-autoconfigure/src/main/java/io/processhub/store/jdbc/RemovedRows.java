/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.store.StoredProcess;

/**
 * Deletes the rows of processes that were removed long ago, without reading or locking
 * other rows. The rows are found through the index on {@code WAKE_AT}, which holds the
 * time of the removal plus an offset. The offset is so large that the query for due
 * reminders never reads these rows.
 */
final class RemovedRows {

	/**
	 * The {@code SET} clause that turns a row into a tombstone without application data.
	 * Its parameters are {@link #NO_SPEC}, the value of {@link #wakeAtOf}, and the time.
	 */
	static final String REMOVE = " SET PHASE = " + JdbcProcessStore.REMOVED
			+ ", STATE = NULL, BOOK = NULL, SPEC = ?, WAKE_AT = ?, UPDATED_AT = ? ";

	/**
	 * The value of {@code SPEC} in a tombstone, because the column is not nullable.
	 */
	static final byte[] NO_SPEC = {};

	/**
	 * The offset that is added to the removal time in {@code WAKE_AT}, in milliseconds.
	 * The offset is almost nine thousand years.
	 */
	private static final long WAKE_AT_OFFSET = 1L << 48;

	private static final int BATCH_SIZE = 500;

	private final JdbcTemplate jdbc;

	private final ReadCommittedTransactions transaction;

	private final String table;

	private final Set<String> backfilledHubs = ConcurrentHashMap.newKeySet();

	RemovedRows(JdbcTemplate jdbc, ReadCommittedTransactions transaction, String table) {
		this.jdbc = jdbc;
		this.transaction = transaction;
		this.table = table;
	}

	/**
	 * Return the {@code WAKE_AT} value for a process that was removed at the given time.
	 */
	static long wakeAtOf(long removedAt) {
		return WAKE_AT_OFFSET + removedAt;
	}

	/**
	 * Lock rows in the current transaction of a template, and turn those that meet a
	 * condition into tombstones.
	 */
	List<StoredProcess> removeIf(JdbcTemplate jdbc, String hub, Collection<String> ids,
			BiPredicate<StoredProcess, Boolean> condition, long now) {
		List<StoredProcess> removed = new ArrayList<>();
		RowsById.query(jdbc,
				"SELECT PROCESS_ID, INCARNATION, EPOCH, NODE_NAME, SPEC, PHASE FROM "
						+ RowsById.forLocking(jdbc, this.table),
				"AND PHASE <> " + JdbcProcessStore.REMOVED + " " + StateRows.lockClause(jdbc), hub, new TreeSet<>(ids),
				(row) -> {
					StoredProcess process = JdbcProcessStore.process(row, 0);
					if (condition.test(process, row.getInt(6) == JdbcProcessStore.PASSIVATED)) {
						removed.add(process);
					}
				});
		JdbcProcessStore.update(jdbc, "UPDATE " + this.table + REMOVE + "WHERE PROCESS_ID = ? AND HUB_ID = ?",
				removed.stream()
					.map((process) -> new Object[] { NO_SPEC, wakeAtOf(now), now, process.id(), hub })
					.toList());
		return removed;
	}

	/**
	 * Delete the rows of the processes that were removed up to the given time.
	 */
	void purge(String hub, long until) {
		if (!this.backfilledHubs.contains(hub) && !backfill(hub)) {
			this.backfilledHubs.add(hub);
		}
		String old = " WHERE WAKE_AT BETWEEN ? AND ? AND HUB_ID = ? AND PHASE = " + JdbcProcessStore.REMOVED
				+ " AND UPDATED_AT <= ? ORDER BY WAKE_AT LIMIT " + BATCH_SIZE;
		List<Row> rows;
		// Continue after the previous batch: databases clean up deleted index entries
		// late, so a scan from the start would read them again
		long from = WAKE_AT_OFFSET;
		do {
			rows = find(old, from, wakeAtOf(until), hub, until);
			int deleted = change("DELETE FROM " + this.table, hub, rows, List.of());
			// Skip the last removal time if the same locked rows would be found again
			from = rows.isEmpty() ? from : wakeAtOf(rows.getLast().removedAt()) + ((deleted == 0) ? 1 : 0);
		}
		while (rows.size() == BATCH_SIZE);
	}

	/**
	 * Set {@code WAKE_AT} and erase the spec in the rows of removed processes that lack
	 * {@code WAKE_AT}. The first release stored such rows.
	 * @return whether there were any such rows
	 */
	private boolean backfill(String hub) {
		boolean found = false;
		for (Integer slot = slotAfter(-1); slot != null; slot = slotAfter(slot)) {
			List<Row> rows = find(
					" WHERE SLOT = ? AND HUB_ID = ? AND PHASE = " + JdbcProcessStore.REMOVED
							+ " AND (WAKE_AT IS NULL OR WAKE_AT < " + WAKE_AT_OFFSET + ") LIMIT " + 20 * BATCH_SIZE,
					slot, hub);
			for (int from = 0; from < rows.size(); from += BATCH_SIZE) {
				change("UPDATE " + this.table + " SET SPEC = ?, WAKE_AT = UPDATED_AT + " + WAKE_AT_OFFSET, hub,
						rows.subList(from, Math.min(from + BATCH_SIZE, rows.size())), List.of(NO_SPEC));
			}
			found |= !rows.isEmpty();
		}
		return found;
	}

	private List<Row> find(String condition, Object... arguments) {
		return this.transaction
			.read(() -> this.jdbc.query("SELECT PROCESS_ID, UPDATED_AT FROM " + this.table + condition,
					(row, number) -> new Row(row.getString(1), row.getLong(2)), arguments));
	}

	/**
	 * Apply a statement to rows by primary key, so that no other rows are locked. Rows
	 * that another transaction has locked are left for the next purge.
	 * @param parameters the parameters of the statement
	 * @return the number of rows that were not locked
	 */
	private int change(String statement, String hub, List<Row> rows, List<?> parameters) {
		return Objects.requireNonNull(this.transaction.execute((status) -> {
			Set<String> free = RowsById.lockFree(this.jdbc, this.table, "PROCESS_ID", String.class, hub,
					rows.stream().map(Row::id).toList());
			JdbcProcessStore.update(this.jdbc,
					statement + " WHERE PROCESS_ID = ? AND HUB_ID = ? AND UPDATED_AT = ? AND PHASE = "
							+ JdbcProcessStore.REMOVED,
					rows.stream()
						.filter((row) -> free.contains(row.id()))
						.map((row) -> Stream.concat(parameters.stream(), Stream.of(row.id(), hub, row.removedAt()))
							.toArray())
						.toList());
			return free.size();
		}));
	}

	private @Nullable Integer slotAfter(int slot) {
		return this.transaction
			.read(() -> this.jdbc.queryForList(
					"SELECT SLOT FROM " + this.table + " WHERE SLOT > ? ORDER BY SLOT LIMIT 1", Integer.class, slot))
			.stream()
			.findFirst()
			.orElse(null);
	}

	private record Row(String id, long removedAt) {
	}

}
