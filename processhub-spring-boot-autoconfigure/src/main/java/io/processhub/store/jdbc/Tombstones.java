/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Remembers removed processes whose row has been reused by a new process with the same
 * id, that is, by another incarnation. One side of a network partition may have missed
 * the removal, and must not bring the old incarnation back. Each tombstone is a separate
 * row with an id that no process can have.
 */
final class Tombstones {

	private static final String PREFIX = " removed ";

	private final JdbcTemplate jdbc;

	private final String table;

	private final int phase;

	/**
	 * Create an accessor for the tombstone rows in the given table.
	 * @param phase the {@code PHASE} value of removed processes
	 */
	Tombstones(JdbcTemplate jdbc, String table, int phase) {
		this.jdbc = jdbc;
		this.table = table;
		this.phase = phase;
	}

	/**
	 * Return the ids of the given processes that have a tombstone.
	 * @param incarnations the incarnations to look for, by process id
	 */
	Set<String> find(String hub, Map<String, Long> incarnations) {
		Map<String, String> ids = new HashMap<>();
		incarnations.forEach((id, incarnation) -> ids.put(row(id, incarnation), id));
		Set<String> found = new HashSet<>();
		RowsById.query(this.jdbc, "SELECT PROCESS_ID FROM " + this.table, "", hub, ids.keySet(),
				(row) -> found.add(row.getString(1)));
		ids.keySet().retainAll(found);
		return Set.copyOf(ids.values());
	}

	/**
	 * Add tombstones, unless they exist already.
	 * @param incarnations the removed incarnations, by process id
	 */
	void add(String hub, Map<String, Long> incarnations, long now) {
		Map<String, Long> missing = new TreeMap<>(incarnations);
		missing.keySet().removeAll(find(hub, incarnations));
		if (!missing.isEmpty()) {
			this.jdbc.batchUpdate(
					"INSERT INTO " + this.table + " (PROCESS_ID, HUB_ID, SLOT, PHASE, INCARNATION, EPOCH, "
							+ "REVISION, NODE_NAME, FORMAT, SPEC, STATE_VERSION, WAKE_AT, UPDATED_AT) VALUES (?, ?, 0, "
							+ this.phase + ", ?, 0, 0, '', 1, ?, 0, ?, ?)",
					missing.entrySet()
						.stream()
						.map((entry) -> new Object[] { row(entry.getKey(), entry.getValue()), hub, entry.getValue(),
								RemovedRows.NO_SPEC, RemovedRows.wakeAtOf(now), now })
						.toList());
		}
	}

	/**
	 * Return the id of a tombstone row. The process id is hashed so that the result fits
	 * into the column.
	 */
	private static String row(String id, long incarnation) {
		return PREFIX + Long.toHexString(incarnation) + " "
				+ UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8));
	}

}
