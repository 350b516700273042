/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.testing.transaction;

/**
 * A table of the application. With JPA its rows are entities, which Hibernate inserts
 * when the transaction commits.
 */
@FunctionalInterface
public interface Ledger {

	/**
	 * Add a row. An entry is unique within its account, which PostgreSQL checks only at
	 * the commit.
	 */
	void add(String account, String entry);

	/**
	 * Add a row that the database rejects: at once with JDBC, and at the flush with JPA.
	 */
	default void addInvalid(String account) {
		add(account, "too long".repeat(10));
	}

}
