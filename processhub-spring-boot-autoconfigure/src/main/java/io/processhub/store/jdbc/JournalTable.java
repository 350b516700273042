/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.StringUtils;

import io.processhub.store.StoreRefusedException;

/**
 * Determines whether the optional journal table exists. Unless this node has journals
 * itself, the result is not cached, because the table can be created or dropped while the
 * node runs.
 */
final class JournalTable {

	private final String name;

	private final Runnable initializer;

	private final @Nullable String noMessages;

	private volatile boolean required;

	JournalTable(String name, Runnable initializer, @Nullable String noMessages) {
		this.name = name;
		this.initializer = initializer;
		this.noMessages = noMessages;
	}

	void require(JdbcTemplate jdbc) {
		if (this.required) {
			return;
		}
		if (this.noMessages != null) {
			throw new UnsupportedOperationException(this.noMessages);
		}
		this.initializer.run();
		if (!exists(jdbc)) {
			throw new UnsupportedOperationException(
					("The table %s is missing or cannot be read. Create it with the script "
							+ "journal-<database>.sql in io/processhub/store/jdbc of the ProcessHub jar, and start again.")
						.formatted(this.name));
		}
		this.required = true;
	}

	/**
	 * Return whether the table exists and may be read. The catalog comes first, because a
	 * failed query would appear in logs, and would abort a transaction of PostgreSQL.
	 */
	boolean exists(JdbcTemplate jdbc) {
		return this.required || switch (Dialect.of(jdbc)) {
			case PostgresqlDialect _ -> Boolean.TRUE.equals(jdbc
				.queryForObject("SELECT HAS_TABLE_PRIVILEGE(TO_REGCLASS(?)::OID, 'SELECT')", Boolean.class, this.name));
			case InnodbDialect _, H2Dialect _ -> isInAnySchema(jdbc) && isReadable(jdbc);

		};
	}

	/**
	 * Return whether a deletion is needed. The database user may lack the privilege to
	 * delete from a table that the application has never used.
	 */
	boolean mayHaveEntries(JdbcTemplate jdbc) {
		return this.required || (exists(jdbc)
				&& jdbc.queryForObject("SELECT MAX(EXPIRES_AT) FROM " + this.name, Long.class) != null);
	}

	private boolean isInAnySchema(JdbcTemplate jdbc) {
		return !jdbc
			.queryForList("SELECT TABLE_NAME FROM INFORMATION_SCHEMA.TABLES WHERE UPPER(TABLE_NAME) = UPPER(?)",
					StringUtils.unqualify(this.name))
			.isEmpty();
	}

	private boolean isReadable(JdbcTemplate jdbc) {
		try {
			jdbc.queryForList("SELECT ID FROM " + this.name + " WHERE 1 = 0");
			return true;
		}
		catch (StoreRefusedException ex) {
			return false;
		}
	}

}
