/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.time.Duration;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;

import io.processhub.testing.TestTables;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link JdbcProcessStore} on H2.
 */
@Tag("integration")
class JdbcProcessStoreTests extends JdbcStoreContract {

	private static EmbeddedDatabase database;

	@BeforeAll
	static void create() {
		database = TestTables.h2();
	}

	@AfterAll
	static void shutdown() {
		database.shutdown();
	}

	@Override
	DataSource database() {
		return database;
	}

	@Test
	void anyNumberOfRemovedProcessesIsForgotten() {
		String[] ids = IntStream.range(0, 1001).mapToObj((i) -> "session-" + i).toArray(String[]::new);
		take(ids);
		remove(ids);
		assertThat(ids()).contains(ids);
		store().forgetRemoved(HUB, Duration.ZERO);
		assertThat(ids()).doesNotContain(ids);
	}

	/**
	 * What is not committed is rolled back when a connection goes back to the pool.
	 */
	@Nested
	@TestInstance(TestInstance.Lifecycle.PER_CLASS)
	class WithoutAutoCommit extends JdbcStoreContract {

		private final HikariDataSource pool = new HikariDataSource();

		@BeforeAll
		void open() {
			this.pool.setDataSource(database);
			this.pool.setAutoCommit(false);
		}

		@AfterAll
		void close() {
			this.pool.close();
		}

		@Override
		DataSource database() {
			return this.pool;
		}

	}

}
