/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;

/**
 * Queries rows by any number of process ids. The ids are split into batches, because the
 * number of parameters in a statement is limited, and because some databases scan the
 * whole table for a long {@code IN} list.
 */
final class RowsById {

	static final int BATCH_SIZE = 500;

	private RowsById() {
	}

	/**
	 * Query the rows with the given process ids.
	 * @param select the statement up to its {@code WHERE} clause, as in
	 * {@code SELECT EPOCH FROM T}
	 * @param rest the text that follows the id condition, as in {@code AND PHASE = 1}
	 * @param ids the process ids, in the order in which their rows are to be locked
	 */
	static void query(JdbcTemplate jdbc, String select, String rest, String hub, Collection<String> ids,
			RowCallbackHandler rows) {
		query(jdbc, select, "PROCESS_ID", rest, hub, ids, rows);
	}

	/**
	 * Query the rows that have one of the given values in a column.
	 */
	static void query(JdbcTemplate jdbc, String select, String column, String rest, String hub, Collection<?> ids,
			RowCallbackHandler rows) {
		List<?> all = List.copyOf(ids);
		for (int from = 0; from < all.size(); from += BATCH_SIZE) {
			List<Object> arguments = new ArrayList<>(all.subList(from, Math.min(from + BATCH_SIZE, all.size())));
			String marks = String.join(", ", Collections.nCopies(arguments.size(), "?"));
			arguments.add(hub);
			jdbc.query(select + " WHERE " + column + " IN (" + marks + ") AND HUB_ID = ? " + rest, rows,
					arguments.toArray());
		}
	}

	/**
	 * Return the table name for a query that locks rows, with an index hint on MySQL and
	 * MariaDB. Without the hint, they may scan the whole table, and wait for each row
	 * that another transaction has locked.
	 */
	static String forLocking(JdbcTemplate jdbc, String table) {
		return Dialect.of(jdbc).usingIndex(table, "PRIMARY");
	}

	/**
	 * Lock those of the given rows that no other transaction has locked.
	 * @param column the column of the primary key
	 * @return the ids of the rows that this call has locked
	 */
	static <T> Set<T> lockFree(JdbcTemplate jdbc, String table, String column, Class<T> type, String hub,
			Collection<T> ids) {
		Set<T> locked = new HashSet<>();
		Dialect dialect = Dialect.of(jdbc);
		query(jdbc, dialect.selectSkippingLocked() + column + " FROM " + forLocking(jdbc, table), column,
				dialect.skipLocked(), hub, ids, (row) -> locked.add(row.getObject(1, type)));
		return locked;
	}

}
