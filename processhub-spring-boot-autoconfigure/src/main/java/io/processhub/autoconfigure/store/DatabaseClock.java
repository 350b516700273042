/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

/**
 * SQL expressions for heartbeats by the clock of the database.
 *
 * @param now the expression for the milliseconds since 1970-01-01 UTC, which is constant
 * within a statement and independent of the time zone of the session
 */
record DatabaseClock(String now) {

	/**
	 * Return the assignment that renews a heartbeat. The value always changes, because
	 * the option {@code useAffectedRows} of MySQL and MariaDB counts only changed rows.
	 */
	String renewal() {
		return "HEARTBEAT_AT = %1$s + CASE WHEN HEARTBEAT_AT = %1$s THEN 1 ELSE 0 END".formatted(this.now);
	}

	/**
	 * Return the expression for the age of a heartbeat. A heartbeat in the future counts
	 * as old, so that dead nodes do not appear alive after the clock has been set back.
	 */
	String age() {
		return "ABS(%s - HEARTBEAT_AT)".formatted(this.now);
	}

}
