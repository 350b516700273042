/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;

import io.processhub.store.CompletedMessage;
import io.processhub.store.HandledMessage;
import io.processhub.store.NewMessage;
import io.processhub.store.StoredMessage;

/**
 * Redrives and drops batches of failed messages in the current transaction.
 */
final class FailedMessages {

	/**
	 * The number of bytes of message bodies after which a drop writes their outcomes.
	 */
	private static final long MAX_BYTES_IN_MEMORY = 2 * 1024 * 1024;

	private final JdbcTemplate jdbc;

	private final String table;

	private final MessageRows rows;

	FailedMessages(JdbcTemplate jdbc, String table, MessageRows rows) {
		this.jdbc = jdbc;
		this.table = table;
		this.rows = rows;
	}

	/**
	 * Redrive those of the given messages that are in a phase.
	 * @return the recipients by message id
	 */
	Map<Long, String> repeat(String hub, int phase, List<Long> ids) {
		Map<Long, String> recipients = new HashMap<>();
		lock(hub, phase, ids, "PROCESS_ID", (row) -> recipients.put(row.getLong(1), row.getString(2)));
		if (!recipients.isEmpty()) {
			this.jdbc.update(
					"UPDATE " + RowsById.forLocking(this.jdbc, this.table) + " SET PHASE = " + MessageRows.WAITING
							+ ", DUE_AT = NULL, FAILED_ATTEMPTS = 0 WHERE ID IN ("
							+ String.join(", ", Collections.nCopies(recipients.size(), "?")) + ")",
					recipients.keySet().toArray());
		}
		return recipients;
	}

	Set<Long> drop(String hub, List<Long> ids, Function<StoredMessage, Optional<NewMessage>> outcomes) {
		Map<Long, Long> sizes = new LinkedHashMap<>();
		lock(hub, MessageRows.FAILED, ids, "OCTET_LENGTH(BODY)", (row) -> sizes.put(row.getLong(1), row.getLong(2)));
		List<Long> chunk = new ArrayList<>();
		long bytes = 0;
		for (Map.Entry<Long, Long> size : sizes.entrySet()) {
			if (bytes >= MAX_BYTES_IN_MEMORY) {
				complete(hub, chunk, outcomes);
				chunk.clear();
				bytes = 0;
			}
			chunk.add(size.getKey());
			bytes += size.getValue();
		}
		complete(hub, chunk, outcomes);
		return sizes.keySet();
	}

	private void complete(String hub, List<Long> ids, Function<StoredMessage, Optional<NewMessage>> outcomes) {
		List<CompletedMessage> completed = new ArrayList<>();
		RowsById.query(this.jdbc, "SELECT ID, MESSAGE_KEY, FAILED_ATTEMPTS, BODY, STAMP FROM " + this.table, "ID",
				"ORDER BY ID", hub, ids, (row) -> {
					StoredMessage letter = new StoredMessage(row.getLong(1), row.getString(2), row.getInt(3),
							row.getBytes(4), row.getLong(5));
					completed.add(new CompletedMessage(new HandledMessage(letter.id(), null),
							outcomes.apply(letter).orElse(null), "", 0));
				});
		this.rows.complete(this.jdbc, hub, completed);
	}

	private void lock(String hub, int phase, List<Long> ids, String column, RowCallbackHandler handler) {
		RowsById.query(this.jdbc, "SELECT ID, " + column + " FROM " + RowsById.forLocking(this.jdbc, this.table), "ID",
				"AND PHASE + 0 = " + phase + " ORDER BY ID FOR UPDATE", hub, ids.stream().sorted().toList(), handler);
	}

}
