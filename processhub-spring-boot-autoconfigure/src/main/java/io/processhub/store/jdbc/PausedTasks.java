/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.util.HashSet;
import java.util.Set;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Stores the pause of a task as the idempotency key of a handled message that never
 * expires. No release lists, delivers or deletes such a row.
 */
final class PausedTasks {

	private static final String PREFIX = "processhub.paused:";

	private final JdbcTemplate jdbc;

	private final IndexedAccess access;

	private final String table;

	PausedTasks(JdbcTemplate jdbc, IndexedAccess access, String table) {
		this.jdbc = jdbc;
		this.access = access;
		this.table = table;
	}

	void add(String hub, String task) {
		try {
			this.access.change(() -> this.jdbc.update("INSERT INTO " + this.table
					+ " (HUB_ID, PROCESS_ID, MESSAGE_KEY, PHASE, FORMAT, NAME, FAILED_ATTEMPTS, SENT_AT) VALUES (?, ?, ?, ?, ?, 'pause', 0, 0)",
					hub, PREFIX + task, PREFIX + task, MessageRows.HANDLED, MessageRows.FORMAT));
		}
		catch (RuntimeException ex) {
			// The key is a duplicate if the task is paused already
			if (find(hub, Set.of(task)).isEmpty()) {
				throw ex;
			}
		}
	}

	void remove(String hub, String task) {
		this.access.change(() -> this.jdbc.update("DELETE FROM " + this.table + " WHERE MESSAGE_KEY = ? AND HUB_ID = ?",
				PREFIX + task, hub));
	}

	Set<String> find(String hub, Set<String> tasks) {
		return this.access.read(() -> {
			Set<String> paused = new HashSet<>();
			RowsById.query(this.jdbc, "SELECT MESSAGE_KEY FROM " + this.table, "MESSAGE_KEY", "", hub,
					tasks.stream().map(PREFIX::concat).toList(),
					(row) -> paused.add(row.getString(1).substring(PREFIX.length())));
			return paused;
		});
	}

}
