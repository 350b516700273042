/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.SQLException;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The SQL of H2.
 */
final class H2Dialect extends StandardDialect {

	static final H2Dialect INSTANCE = new H2Dialect();

	private H2Dialect() {
	}

	@Override
	public String vendor() {
		return "h2";
	}

	@Override
	public boolean isLockError(SQLException error) {
		return "HYT00".equals(error.getSQLState());
	}

	@Override
	public SessionSetting sessionLockTimeout() {
		return new SessionSetting("SELECT LOCK_TIMEOUT()", "SET LOCK_TIMEOUT ");
	}

	@Override
	public Reset shortenLockTimeout(JdbcTemplate jdbc) {
		Long previous = jdbc.queryForObject("SELECT LOCK_TIMEOUT()", Long.class);
		jdbc.execute("SET LOCK_TIMEOUT 20");
		return () -> jdbc.execute("SET LOCK_TIMEOUT " + previous);
	}

	@Override
	public @Nullable String skipDuplicate(String target, String anyColumn) {
		return null;
	}

}
