/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.util.List;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The SQL of MySQL.
 */
final class MysqlDialect extends InnodbDialect {

	static final MysqlDialect INSTANCE = new MysqlDialect();

	private MysqlDialect() {
	}

	@Override
	public String vendor() {
		return "mysql";
	}

	@Override
	public int lockTimeout(int millis) {
		// MySQL has no timeout below one second
		return 1;
	}

	@Override
	public String selectSkippingLocked() {
		return "SELECT ";
	}

	@Override
	public String skipLocked() {
		return "FOR UPDATE SKIP LOCKED";
	}

	@Override
	public void deleteByIds(JdbcTemplate jdbc, String table, List<Long> ids) {
		jdbc.update(
				"DELETE %1$s FROM (SELECT ? AS WANTED%2$s) U STRAIGHT_JOIN %1$s FORCE INDEX (PRIMARY) ON ID = WANTED"
					.formatted(table, " UNION ALL SELECT ?".repeat(ids.size() - 1)),
				ids.toArray());
	}

}
