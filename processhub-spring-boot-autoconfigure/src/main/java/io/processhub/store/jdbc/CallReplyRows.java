/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;

/**
 * Reads the replies to calls through the unique index on their keys, in one round trip
 * and without locks.
 */
final class CallReplyRows {

	private final JdbcTemplate jdbc;

	private final ReadCommittedTransactions transaction;

	private final String select;

	private final PostgresqlStatement postgresql;

	CallReplyRows(JdbcTemplate jdbc, ReadCommittedTransactions transaction, String table) {
		this.jdbc = jdbc;
		this.transaction = transaction;
		this.select = "SELECT MESSAGE_KEY, BODY FROM " + table;
		this.postgresql = new PostgresqlStatement(Objects.requireNonNull(jdbc.getDataSource()),
				this.select + " WHERE MESSAGE_KEY = ANY (?::TEXT[]) AND MESSAGE_KEY IS NOT NULL AND HUB_ID || '' = ?");
	}

	Map<String, byte[]> find(String hub, List<String> keys) {
		Map<String, byte[]> bodies = new HashMap<>();
		RowCallbackHandler collector = (row) -> bodies.put(row.getString(1), row.getBytes(2));
		if (this.transaction.isPostgresql()) {
			this.transaction.executeSingle(
					() -> this.postgresql.query(new ArrayParameters().texts(keys, (key) -> key).value(hub), collector));
			return bodies;
		}
		return this.transaction.read(() -> {
			RowsById.query(this.jdbc, this.select, "MESSAGE_KEY", "", hub, keys, collector);
			return bodies;
		});
	}

}
