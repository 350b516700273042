/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.util.Collections;
import java.util.List;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The SQL that PostgreSQL and H2 have in common.
 */
abstract sealed class StandardDialect implements Dialect permits PostgresqlDialect, H2Dialect {

	@Override
	public String currentTimeMillis() {
		return "CAST(EXTRACT(EPOCH FROM CURRENT_TIMESTAMP) * 1000 AS BIGINT)";
	}

	@Override
	public int lockTimeout(int millis) {
		return millis;
	}

	@Override
	public String usingIndex(String table, String index) {
		return table;
	}

	@Override
	public String ignoringIndex(String table, String index) {
		return table;
	}

	@Override
	public String indexOrder(String constant, String varying) {
		return constant + ", " + varying;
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
	public String readAfterCollision() {
		return "";
	}

	@Override
	public long packetLimit(JdbcTemplate jdbc) {
		return Long.MAX_VALUE;
	}

	@Override
	public void deleteByIds(JdbcTemplate jdbc, String table, List<Long> ids) {
		jdbc.update("DELETE FROM " + table + " WHERE ID IN (" + String.join(", ", Collections.nCopies(ids.size(), "?"))
				+ ")", ids.toArray());
	}

}
