/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.util.Objects;
import java.util.function.Supplier;

/**
 * Runs statements so that they use indexes. A table of messages is mostly empty when
 * PostgreSQL takes its statistics, and the plans made from them would read all of the
 * next burst for each message. The settings end with the transaction, as a pooler may
 * give the connection to others.
 */
final class IndexedAccess {

	/**
	 * What is switched off counts as expensive, which would have the plan compiled.
	 */
	private static final String BY_INDEX = "; SET LOCAL enable_seqscan = off; SET LOCAL jit = off";

	private static final String IN_ITS_ORDER = BY_INDEX
			+ "; SET LOCAL enable_sort = off; SET LOCAL plan_cache_mode = force_generic_plan";

	private final CommittedReads transaction;

	IndexedAccess(CommittedReads transaction) {
		this.transaction = transaction;
	}

	<T> T read(Supplier<T> read) {
		return this.transaction.isPostgresql() ? with(IN_ITS_ORDER, read) : this.transaction.read(read);
	}

	<T> T change(Supplier<T> change) {
		return with(BY_INDEX, change);
	}

	private <T> T with(String settings, Supplier<T> action) {
		return Objects.requireNonNull(this.transaction.execute(settings, (status) -> action.get()));
	}

}
