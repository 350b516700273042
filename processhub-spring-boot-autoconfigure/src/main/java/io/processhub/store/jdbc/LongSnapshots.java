/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.time.Clock;
import java.util.Collections;
import java.util.List;

import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.store.StoreRefusedException;

/**
 * Detects that PostgreSQL retains deleted rows for a long-lived snapshot, such as that of
 * a backup. A snapshot counts if two consecutive checks find it more than 1,000
 * transactions old.
 */
final class LongSnapshots {

	private static final long INTERVAL_MILLIS = 3000;

	/**
	 * Any user may read these columns for the sessions of other users. Autovacuum has no
	 * user, and retains no rows.
	 */
	private static final String OLD_SNAPSHOTS = """
			SELECT BACKEND_XMIN::TEXT FROM PG_STAT_ACTIVITY
			WHERE AGE(BACKEND_XMIN) > 1000 AND DATNAME = CURRENT_DATABASE() AND USESYSID IS NOT NULL""";

	private final JdbcTemplate jdbc;

	private final ReadCommittedTransactions transaction;

	private final Clock clock;

	private volatile Check last;

	private volatile boolean refused;

	LongSnapshots(JdbcTemplate jdbc, ReadCommittedTransactions transaction, Clock clock) {
		this.jdbc = jdbc;
		this.transaction = transaction;
		this.clock = clock;
		this.last = new Check(clock.millis(), List.of(), false);
	}

	boolean isAnyHeld() {
		if (this.refused || !this.transaction.isPostgresql()) {
			return false;
		}
		Check before = this.last;
		long now = this.clock.millis();
		if (Math.abs(now - before.at()) >= INTERVAL_MILLIS) {
			try {
				List<?> found = this.transaction.read(() -> this.jdbc.queryForList(OLD_SNAPSHOTS, String.class));
				this.last = new Check(now, found, !Collections.disjoint(found, before.snapshots()));
			}
			catch (StoreRefusedException ex) {
				// The user may not read PG_STAT_ACTIVITY
				this.refused = true;
			}
		}
		return this.last.held();
	}

	private record Check(long at, List<?> snapshots, boolean held) {

	}

}
