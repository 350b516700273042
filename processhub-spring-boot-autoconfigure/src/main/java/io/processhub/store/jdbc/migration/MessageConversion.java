/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import java.sql.Types;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.springframework.jdbc.core.SqlParameterValue;

/**
 * Moves the recorded starts of messages, which used to be a prefix of the last error, to
 * their own columns. The existing messages get no stamp, so that their keys stay the
 * same. They need none, because each database that has the new columns has already
 * assigned their ids.
 */
final class MessageConversion implements Conversion {

	private static final int PAGE = 200;

	private static final String PREFIX = "Starts without a result: ";

	private static final Pattern RECORD = Pattern
		.compile(PREFIX + "(\\d)(?:; probed at (\\d{1,18}))?(?:; last error: (.*))?", Pattern.DOTALL);

	@Override
	public void convert(ConversionContext context) {
		String table = context.table("MESSAGE");
		String query = "SELECT ID, LAST_ERROR FROM " + table + " WHERE ID > ? AND LAST_ERROR LIKE ? ORDER BY ID LIMIT "
				+ PAGE;
		List<Row> page;
		long after = 0;
		do {
			page = context.jdbc()
				.query(query, (row, number) -> new Row(row.getLong(1),
						RECORD.matcher(Objects.requireNonNull(row.getString(2)))), after, PREFIX + "%");
			List<Object[]> changes = page.stream().filter((row) -> row.error().matches()).map(Row::arguments).toList();
			if (!changes.isEmpty()) {
				context.jdbc()
					.batchUpdate("UPDATE " + table + " SET STARTS = ?, PROBED_AT = ?, LAST_ERROR = ? WHERE ID = ?",
							changes);
			}
			after = page.isEmpty() ? after : page.getLast().id();
			context.commit();
		}
		while (page.size() == PAGE);
	}

	private record Row(long id, Matcher error) {

		Object[] arguments() {
			String probedAt = this.error.group(2);
			return new Object[] { Integer.valueOf(this.error.group(1)),
					new SqlParameterValue(Types.BIGINT, (probedAt != null) ? Long.valueOf(probedAt) : null),
					new SqlParameterValue(Types.VARCHAR, this.error.group(3)), this.id };
		}

	}

}
