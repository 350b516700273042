/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.util.Objects;
import java.util.function.Supplier;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Runs statements with planner settings that make PostgreSQL use indexes. The message
 * table is usually almost empty when PostgreSQL collects its statistics, so the resulting
 * plans would scan the whole table for each message of the next burst. The settings are
 * local to the transaction, because a connection pooler may pass the session on to other
 * clients.
 */
final class IndexedAccess {

	/**
	 * Disables sequential scans. PostgreSQL does that by giving them a very high cost,
	 * which would trigger JIT compilation, so JIT is disabled too.
	 */
	private static final String BY_INDEX = "; SET LOCAL enable_seqscan = off; SET LOCAL jit = off";

	private static final String IN_INDEX_ORDER = BY_INDEX
			+ "; SET LOCAL enable_sort = off; SET LOCAL plan_cache_mode = force_generic_plan";

	private final ReadCommittedTransactions transaction;

	IndexedAccess(ReadCommittedTransactions transaction) {
		this.transaction = transaction;
	}

	<T> T read(Supplier<T> read) {
		return this.transaction.isPostgresql() ? with(IN_INDEX_ORDER, read) : this.transaction.read(read);
	}

	<T> T change(Supplier<T> change) {
		return with(BY_INDEX, change);
	}

	<T> T changeInIndexOrder(Supplier<T> change) {
		return with(IN_INDEX_ORDER, change);
	}

	/**
	 * Apply the settings to the rest of the store's current transaction.
	 */
	void applyTo(JdbcTemplate jdbc) {
		if (this.transaction.isPostgresql()) {
			jdbc.execute(IN_INDEX_ORDER.substring("; ".length()));
		}
	}

	private <T> T with(String settings, Supplier<T> action) {
		return Objects.requireNonNull(this.transaction.execute(settings, (status) -> action.get()));
	}

}
