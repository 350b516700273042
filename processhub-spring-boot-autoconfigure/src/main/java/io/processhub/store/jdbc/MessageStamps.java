/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The SQL expression for the {@linkplain io.processhub.store.StoredMessage#stamp() stamp}
 * of a message. The time of sending alone would not do, because the messages of one
 * commit share it, and get other ids if that commit is repeated on a promoted standby.
 * The stamp of a handled message is {@code NULL}.
 */
final class MessageStamps {

	/**
	 * The part of the body that is hashed, so that a large body need not be loaded.
	 */
	private static final String START_OF_BODY = "SUBSTRING(BODY FROM 1 FOR 4096)";

	static final String POSTGRESQL = "(SENT_AT + HASHTEXT(PROCESS_ID) + HASHTEXT(ENCODE(" + START_OF_BODY
			+ ", 'base64')))";

	private static final String MYSQL = "(SENT_AT + CRC32(PROCESS_ID) + CRC32(" + START_OF_BODY + "))";

	private static final String H2 = "(SENT_AT + ORA_HASH(PROCESS_ID) + ORA_HASH(" + START_OF_BODY + "))";

	private MessageStamps() {
	}

	static String expression(Dialect dialect) {
		return switch (dialect) {
			case PostgresqlDialect _ -> POSTGRESQL;
			case InnodbDialect _ -> MYSQL;
			case H2Dialect _ -> H2;
		};
	}

	static String expression(JdbcTemplate jdbc) {
		return expression(Dialect.of(jdbc));
	}

	/**
	 * Return a further condition whose parameter is the expected stamp, or 0 for any.
	 */
	static String condition(JdbcTemplate jdbc) {
		return " AND ? IN (0, " + expression(jdbc) + ")";
	}

}
