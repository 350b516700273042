/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.SQLException;
import java.util.Objects;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The SQL that MySQL and MariaDB have in common.
 */
abstract sealed class InnodbDialect implements Dialect permits MysqlDialect, MariadbDialect {

	@Override
	public String currentTimeMillis() {
		// UNIX_TIMESTAMP(NOW(3)) would be ambiguous when daylight saving time ends
		return "(TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(3)) DIV 1000)";
	}

	@Override
	public boolean isLockError(SQLException error) {
		// ER_LOCK_WAIT_TIMEOUT and ER_LOCK_NOWAIT
		return error.getErrorCode() == 1205 || error.getErrorCode() == 3572;
	}

	@Override
	public SessionSetting sessionLockTimeout() {
		return new SessionSetting("SELECT @@innodb_lock_wait_timeout", "SET SESSION innodb_lock_wait_timeout = ");
	}

	@Override
	public Reset shortenLockTimeout(JdbcTemplate jdbc) {
		jdbc.execute("SET @processhub_lock_timeout = @@innodb_lock_wait_timeout, innodb_lock_wait_timeout = "
				+ lockTimeout(0));
		return () -> jdbc.execute("SET innodb_lock_wait_timeout = @processhub_lock_timeout");
	}

	@Override
	public String usingIndex(String table, String index) {
		return table + " FORCE INDEX (" + index + ")";
	}

	@Override
	public String ignoringIndex(String table, String index) {
		return table + " IGNORE INDEX (" + index + ")";
	}

	@Override
	public String indexOrder(String constant, String varying) {
		return varying;
	}

	@Override
	public String readAfterCollision() {
		// Only a locking read sees beyond the snapshot
		return "FOR UPDATE";
	}

	@Override
	public String skipDuplicate(String target, String anyColumn) {
		return " ON DUPLICATE KEY UPDATE " + anyColumn + " = " + anyColumn;
	}

	@Override
	public long packetLimit(JdbcTemplate jdbc) {
		return Objects.requireNonNull(jdbc.queryForObject("SELECT @@max_allowed_packet", Long.class));
	}

}
