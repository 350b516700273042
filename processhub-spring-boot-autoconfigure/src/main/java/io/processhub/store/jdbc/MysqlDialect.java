/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

/**
 * The SQL of MySQL.
 */
final class MysqlDialect extends InnodbDialect {

	static final MysqlDialect INSTANCE = new MysqlDialect();

	private MysqlDialect() {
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

}
