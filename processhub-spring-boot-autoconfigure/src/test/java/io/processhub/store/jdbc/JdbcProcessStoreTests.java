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

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@link JdbcProcessStore} on H2.
 */
@Tag("integration")
class JdbcProcessStoreTests extends JdbcStoreContract {

	private static EmbeddedDatabase database;

	@BeforeAll
	static void create() {
		database = new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2)
			.generateUniqueName(true)
			.addScript("io/processhub/store/jdbc/schema-h2.sql")
			.addScript("io/processhub/store/jdbc/messages-h2.sql")
			.addScript("io/processhub/store/jdbc/journal-h2.sql")
			.build();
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

	@Test
	void missingJournalTableIsRefusedWithItsScript() {
		ApplicationContextRunner application = application(database, "MIGRATED_");
		application.run((context) -> assertThat(context).hasNotFailed());
		application.withPropertyValues("processhub.store.jdbc.initialize-schema=never")
			.run((context) -> assertThatThrownBy(context.getBean(JdbcProcessStore.class).journal()::initialize)
				.hasMessageContainingAll("MIGRATED_JOURNAL", "@HubProcess(journal)", "journal-h2.sql", "Flyway"));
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
