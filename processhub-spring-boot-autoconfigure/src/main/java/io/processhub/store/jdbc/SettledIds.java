/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.util.Collections;
import java.util.List;

import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.store.StoreRefusedException;

/**
 * Finds the message ids below which PostgreSQL can commit no further insert. A
 * transaction locks the table before it draws an id from the sequence, and keeps the lock
 * until its rows are visible. An id is therefore settled once all transactions have ended
 * that held this lock at some moment after the id was drawn.
 */
final class SettledIds {

	private static final String WRITERS = """
			SELECT VIRTUALTRANSACTION FROM PG_LOCKS
			WHERE LOCKTYPE = 'relation' AND MODE = 'RowExclusiveLock' AND RELATION = TO_REGCLASS(?)
				AND DATABASE = (SELECT OID FROM PG_DATABASE WHERE DATNAME = CURRENT_DATABASE())""";

	private final JdbcTemplate jdbc;

	private final String table;

	private volatile Progress progress = new Progress(0, 0, List.of());

	private volatile boolean refused;

	SettledIds(JdbcTemplate jdbc, String table) {
		this.jdbc = jdbc;
		this.table = table;
	}

	long lastCommittedId() {
		return this.progress.candidate();
	}

	long advance(long committedId) {
		if (this.refused) {
			return 0;
		}
		// Concurrent calls may overwrite each other, because each result is valid alone
		Progress before = this.progress;
		try {
			List<?> writers = this.jdbc.queryForList(WRITERS, String.class, this.table);
			if (Collections.disjoint(writers, before.writers())) {
				this.progress = new Progress(writers.isEmpty() ? committedId : before.candidate(), committedId,
						writers);
			}
		}
		catch (StoreRefusedException ex) {
			// The user may not read PG_LOCKS, so all reads begin at the first id
			this.refused = true;
		}
		return this.progress.settled();
	}

	/**
	 * The settled id, and the candidate that is settled when the given writers have
	 * ended.
	 */
	private record Progress(long settled, long candidate, List<?> writers) {
	}

}
