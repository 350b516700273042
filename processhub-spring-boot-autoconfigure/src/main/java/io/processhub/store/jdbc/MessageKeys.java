/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.support.DataAccessUtils;
import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.store.KeyedMessages;
import io.processhub.store.MessageChange;
import io.processhub.store.NewMessage;
import io.processhub.store.Replacement;

/**
 * Deals with the row that already has the idempotency key of a new message, within the
 * current transaction.
 */
final class MessageKeys {

	private static final int MAX_ROUNDS = 100;

	private final String table;

	private final KeyedMessages keyed;

	MessageKeys(String table, KeyedMessages keyed) {
		this.table = table;
		this.keyed = keyed;
	}

	KeyedMessages keyed() {
		return this.keyed;
	}

	boolean isReplacement(MessageChange change) {
		return this.keyed.replacement(change) != null;
	}

	/**
	 * Store a message in place of the one with its key. The row is found without a lock
	 * and changed by primary key, because InnoDB would lock a gap for a missing key.
	 * @param lookup returns the id of the row with the key, and may be out of date
	 * @param insert inserts the message, and returns {@code false} if its key exists
	 */
	void replace(JdbcTemplate jdbc, String hub, NewMessage message, Supplier<@Nullable Long> lookup,
			BooleanSupplier insert) {
		Long id = lookup.get();
		for (int round = 0; round < MAX_ROUNDS; round++) {
			if (id != null && overwrite(jdbc, id, message)) {
				return;
			}
			// After a miss, another transaction has probably replaced the row
			Long next = (id == null || freeKey(jdbc, id, message)) ? null : lookup.get();
			if (next == null || next.equals(id)) {
				if (insert.getAsBoolean()) {
					return;
				}
				next = find(jdbc, hub, message, " FOR UPDATE");
			}
			id = next;
		}
		throw new ConcurrencyFailureException(
				"The message with the key '%s' is being replaced concurrently".formatted(message.key()));
	}

	@Nullable Long find(JdbcTemplate jdbc, String hub, NewMessage message) {
		return find(jdbc, hub, message, "");
	}

	private @Nullable Long find(JdbcTemplate jdbc, String hub, NewMessage message, String lock) {
		return DataAccessUtils
			.singleResult(jdbc.query("SELECT ID FROM " + this.table + " WHERE MESSAGE_KEY = ? AND HUB_ID = ?" + lock,
					(row, number) -> row.getLong(1), message.key(), hub));
	}

	/**
	 * Reuse a delayed row that no node has ever read. Any other replacement needs a new
	 * id, because a node that has handled the old message removes it by its id.
	 */
	private boolean overwrite(JdbcTemplate jdbc, long id, NewMessage message) {
		return message.dueAt() != null && jdbc.update("UPDATE " + this.table
				+ " SET PROCESS_ID = ?, DUE_AT = ?, NAME = ?, BODY = ?, SENT_AT = ?, STAMP = ?, FORMAT = "
				+ MessageRows.FORMAT + " WHERE ID = ? AND FAILED_ATTEMPTS = 0 AND PHASE + 0 = " + MessageRows.DELAYED,
				message.processId(), MessageRows.time(message.dueAt()), message.name(), message.body(),
				message.sentAt().toEpochMilli(), MessageRows.newStamp(), id) > 0;
	}

	/**
	 * Take the key from a row, usually by deleting the row.
	 * @return whether the row still had its key
	 */
	private boolean freeKey(JdbcTemplate jdbc, long id, NewMessage message) {
		Replacement replacement = Objects.requireNonNull(this.keyed.replacement(message));
		List<Integer> phase = jdbc.query(
				"SELECT PHASE FROM " + this.table + " WHERE ID = ? AND CHAR_LENGTH(MESSAGE_KEY) > 0 FOR UPDATE",
				(row, number) -> row.getInt(1), id);
		if (phase.isEmpty()) {
			return false;
		}
		if (replacement.spares(id)) {
			jdbc.update("UPDATE " + this.table + " SET MESSAGE_KEY = NULL WHERE ID = ?", id);
			return true;
		}
		jdbc.update("DELETE FROM " + this.table + " WHERE ID = ?", id);
		if (phase.get(0) == MessageRows.WAITING) {
			replacement.onDeleted(id);
		}
		return true;
	}

	/**
	 * Report those of the messages of an insert whose keys belong to different messages.
	 */
	void reportCollisions(JdbcTemplate jdbc, String hub, List<NewMessage> messages) {
		reportCollisions(jdbc, hub, messages, "");
	}

	/**
	 * Report a skipped message if it differs from the stored one. On InnoDB, the insert
	 * has locked that row already, and only a locking read sees beyond the snapshot.
	 */
	void reportCollision(JdbcTemplate jdbc, String hub, NewMessage skipped) {
		reportCollisions(jdbc, hub, List.of(skipped), Dialect.of(jdbc).readAfterCollision());
	}

	private void reportCollisions(JdbcTemplate jdbc, String hub, List<NewMessage> messages, String lock) {
		Map<String, List<NewMessage>> byKey = messages.stream()
			.filter(KeyedMessages::hasApplicationKey)
			.collect(Collectors.groupingBy((message) -> Objects.requireNonNull(message.key())));
		RowsById.query(jdbc, "SELECT MESSAGE_KEY, PROCESS_ID, NAME FROM " + this.table, "MESSAGE_KEY", lock, hub,
				byKey.keySet(), (row) -> {
					for (NewMessage message : byKey.getOrDefault(row.getString(1), List.of())) {
						this.keyed.reportIfDifferent(hub, message, row.getString(2), row.getString(3));
					}
				});
	}

}
