/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.store.NewMessage;

/**
 * A row that is inserted together with messages, and proves their commit even after they
 * have been deleted. The row has the form of a retained idempotency key, so every release
 * ignores it and deletes it when it expires.
 */
final class CommitReceipt {

	private static final String OWNER = "processhub.commit";

	private static final String COMMITTED = "committed";

	private static final Duration RETENTION = Duration.ofHours(1);

	private static final byte[] BODY = {};

	private final String key = OWNER + ":" + UUID.randomUUID();

	private final Instant time;

	CommitReceipt(Instant time) {
		this.time = time;
	}

	static boolean isReceipt(NewMessage row) {
		return row.body() == BODY;
	}

	NewMessage row() {
		return row(COMMITTED);
	}

	/**
	 * Return a row with the same key. Its insert waits until the transaction of the
	 * receipt has ended, which a query would not.
	 */
	NewMessage fence() {
		return row("rolled back");
	}

	private NewMessage row(String name) {
		return new NewMessage(OWNER, this.key, name, BODY, this.time, this.time.plus(RETENTION));
	}

	boolean exists(JdbcTemplate jdbc, String table, String hub) {
		return jdbc
			.queryForList("SELECT NAME FROM " + table + " WHERE MESSAGE_KEY = ? AND HUB_ID = ?", String.class, this.key,
					hub)
			.contains(COMMITTED);
	}

}
