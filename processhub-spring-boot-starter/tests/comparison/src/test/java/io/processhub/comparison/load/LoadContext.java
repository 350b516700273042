/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.load;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Gives the loads their sizes, and connections to the database of the contender that are
 * not metered.
 */
public final class LoadContext {

	private static final int QUICK_SIZE = 50;

	private final String url;

	private final boolean quick;

	private final JdbcTemplate jdbc;

	LoadContext(@Value("${comparison.url}") String url, @Value("${comparison.quick}") boolean quick) {
		this.url = url;
		this.quick = quick;
		this.jdbc = new JdbcTemplate(connect());
	}

	int size(int fullSize) {
		return this.quick ? Math.min(fullSize, QUICK_SIZE) : fullSize;
	}

	JdbcTemplate jdbc() {
		return this.jdbc;
	}

	long queryNumber(String sql) {
		return this.jdbc.queryForObject(sql, Long.class);
	}

	/**
	 * Hold a snapshot, as a backup does, so that PostgreSQL cannot remove deleted rows.
	 * @return an action that releases the snapshot
	 */
	Runnable holdSnapshot() {
		SingleConnectionDataSource connection = connect();
		new JdbcTemplate(connection).execute("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SELECT 1");
		return connection::destroy;
	}

	private SingleConnectionDataSource connect() {
		return new SingleConnectionDataSource(this.url, "postgres", "", true);
	}

}
