/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.SQLException;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The SQL of PostgreSQL.
 */
final class PostgresqlDialect extends StandardDialect {

	static final PostgresqlDialect INSTANCE = new PostgresqlDialect();

	private PostgresqlDialect() {
	}

	@Override
	public String vendor() {
		return "postgresql";
	}

	@Override
	public boolean isLockError(SQLException error) {
		return "55P03".equals(error.getSQLState());
	}

	@Override
	public @Nullable SessionSetting sessionLockTimeout() {
		return null;
	}

	@Override
	public Reset shortenLockTimeout(JdbcTemplate jdbc) {
		String previous = jdbc.queryForObject(
				"SELECT P.*, SET_CONFIG('lock_timeout', '20', TRUE) FROM (SELECT CURRENT_SETTING('lock_timeout') OFFSET 0) P",
				(row, number) -> row.getString(1));
		return () -> jdbc.queryForList("SELECT SET_CONFIG('lock_timeout', ?, TRUE)", previous);
	}

	@Override
	public String skipDuplicate(String target, String anyColumn) {
		return " ON CONFLICT " + target + " DO NOTHING";
	}

}
