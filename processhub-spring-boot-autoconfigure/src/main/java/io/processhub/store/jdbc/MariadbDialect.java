/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.util.List;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The SQL of MariaDB.
 */
final class MariadbDialect extends InnodbDialect {

	static final MariadbDialect INSTANCE = new MariadbDialect();

	private MariadbDialect() {
	}

	@Override
	public String vendor() {
		return "mariadb";
	}

	@Override
	public int lockTimeout(int millis) {
		// The driver pipelines a batch, so a timeout would elapse for each locked row
		return 0;
	}

	@Override
	public String selectSkippingLocked() {
		// MariaDB fails instead of skipping a row if the lock timeout is zero
		return "/*M! SET STATEMENT innodb_lock_wait_timeout = 1 FOR */ SELECT ";
	}

	@Override
	public String skipLocked() {
		return "FOR UPDATE /*M!100600 SKIP LOCKED */";
	}

	@Override
	public void deleteByIds(JdbcTemplate jdbc, String table, List<Long> ids) {
		// With sql_safe_updates, MariaDB refuses a join with the ids
		jdbc.batchUpdate("DELETE FROM " + table + " WHERE ID = ?",
				ids.stream().map((id) -> new Object[] { id }).toList());
	}

}
