/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import java.time.Instant;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The database as a {@link Conversion} sees it.
 */
interface ConversionContext {

	/**
	 * Return the template for the connection of the migration. It is always in a
	 * {@code READ COMMITTED} transaction that holds the migration lock.
	 */
	JdbcTemplate jdbc();

	/**
	 * Return the name of a table with its prefix.
	 * @param name the name without the prefix, such as {@code PROCESS}
	 */
	String table(String name);

	Vendor vendor();

	/**
	 * Return the time of the application's clock.
	 */
	Instant now();

	/**
	 * Commit a batch, and begin the next one. The last batch needs no call, because it is
	 * committed together with the version.
	 */
	void commit();

}
