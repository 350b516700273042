/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionOperations;

import io.processhub.autoconfigure.bind.InvalidHubPropertyException;

/**
 * Prevents two applications from sharing a process table and taking over each other's
 * processes. A marker row in the table holds the name of the owning application. Its key
 * begins with a space, so it cannot collide with a hub id or process id.
 */
final class TableOwner {

	private static final String ROW = " application";

	private static final String PROPERTY = "processhub.store.application";

	private TableOwner() {
	}

	/**
	 * Record this application as the owner of the table if it has none, and otherwise
	 * verify the owner.
	 * @throws InvalidHubPropertyException if the table belongs to another application
	 */
	static void check(JdbcTemplate jdbc, TransactionOperations transaction, String table, String application,
			Clock clock) {
		String owner = find(jdbc, table);
		if (owner == null) {
			try {
				// Use a transaction, because auto-commit may be disabled
				transaction.executeWithoutResult((status) -> insert(jdbc, table, ROW, "",
						application.getBytes(StandardCharsets.UTF_8), clock.millis()));
				return;
			}
			catch (DuplicateKeyException ex) {
				// Another node has inserted the row concurrently, so read the owner that
				// it wrote
				owner = find(jdbc, table);
			}
		}
		if (!application.equals(owner)) {
			throw new InvalidHubPropertyException(PROPERTY,
					"The table %s has the processes of the application '%s', but this is '%s'.".formatted(table, owner,
							application),
					("Set 'processhub.store.jdbc.table-prefix', so that this application has a table of its own. If it "
							+ "was only renamed, set '%s' to '%s'.")
						.formatted(PROPERTY, owner),
					null);
		}
	}

	/**
	 * Insert a marker row, which represents no process.
	 * @param row the key of the row, which is used as both hub id and process id
	 * @param spec the content of the {@code SPEC} column
	 */
	static void insert(JdbcTemplate jdbc, String table, String row, String node, byte[] spec, long now) {
		jdbc.update(
				"INSERT INTO " + table + " (PROCESS_ID, HUB_ID, SLOT, PHASE, INCARNATION, EPOCH, REVISION, NODE_NAME, "
						+ "FORMAT, SPEC, STATE_VERSION, CHANGED_AT) VALUES (?, ?, 0, 3, 0, 0, 0, ?, 1, ?, 0, ?)",
				row, row, node, spec, now);
	}

	private static @Nullable String find(JdbcTemplate jdbc, String table) {
		List<String> owners = jdbc.query("SELECT SPEC FROM " + table + " WHERE PROCESS_ID = ? AND HUB_ID = ?",
				(row, number) -> new String(row.getBytes(1), StandardCharsets.UTF_8), ROW, ROW);
		return owners.isEmpty() ? null : owners.get(0);
	}

}
