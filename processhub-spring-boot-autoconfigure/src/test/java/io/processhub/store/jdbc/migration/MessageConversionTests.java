/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import java.util.Objects;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.testing.TestTables;
import io.processhub.testing.transaction.TransactionSetup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Tests for {@link MessageConversion}.
 */
class MessageConversionTests {

	private final JdbcTemplate jdbc = TransactionSetup.H2_JDBC.createDatabase().jdbc();

	@Test
	void startsAndProbesLeaveTheLastError() {
		DataSource database = Objects.requireNonNull(this.jdbc.getDataSource());
		TestTables.createOld(database);
		IntStream.range(0, 250).forEach((i) -> insert("Starts without a result: 1"));
		insert("Starts without a result: 2; last error: Down\nsince noon");
		insert("Starts without a result: 3; probed at 1800000000000");
		insert("Starts without a result: many");
		insert("java.io.IOException");
		TestTables.create(database);
		assertThat(this.jdbc.query(
				"SELECT COUNT(*), STARTS, PROBED_AT, LAST_ERROR FROM PROCESSHUB_MESSAGE "
						+ "GROUP BY STARTS, PROBED_AT, LAST_ERROR",
				(row, number) -> tuple(row.getInt(1), row.getInt(2), row.getObject(3), row.getString(4))))
			.containsExactlyInAnyOrder(tuple(250, 1, null, null), tuple(1, 2, null, "Down\nsince noon"),
					tuple(1, 3, 1800000000000L, null), tuple(1, 0, null, "Starts without a result: many"),
					tuple(1, 0, null, "java.io.IOException"));
	}

	private void insert(String error) {
		this.jdbc.update("INSERT INTO PROCESSHUB_MESSAGE (HUB_ID, PROCESS_ID, PHASE, NAME, FORMAT, ATTEMPTS, SENT_AT, "
				+ "LAST_ERROR) VALUES ('shop', 'order', 0, 'Pay', 1, 0, 0, ?)", error);
	}

}
