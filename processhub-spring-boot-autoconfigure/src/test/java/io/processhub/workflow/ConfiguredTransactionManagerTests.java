/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.TransactionManagementConfigurer;
import org.springframework.transaction.annotation.Transactional;

import io.processhub.ProcessHubOperations;
import io.processhub.annotation.HubTask;
import io.processhub.annotation.Redelivery;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.test.ProcessHubTestAutoConfiguration;
import io.processhub.workflow.Jobs.Job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for a transaction manager that a {@link TransactionManagementConfigurer} creates
 * without making it a bean.
 */
class ConfiguredTransactionManagerTests {

	@Test
	void changesOfATaskAreCommittedOnceIfItsFirstAttemptFails() {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class, JacksonAutoConfiguration.class,
					ProcessStoreAutoConfiguration.class, ProcessHubAutoConfiguration.class,
					ProcessHubTestAutoConfiguration.class))
			.withPropertyValues("processhub-test.time=system")
			.withUserConfiguration(Transactions.class, Bookings.class)
			.run((context) -> {
				JdbcTemplate jdbc = new JdbcTemplate(context.getBean(DataSource.class));
				jdbc.execute("create table booking (attempt int)");
				context.getBean(ProcessHubOperations.class).submit(new Job("a")).join();
				await().atMost(Duration.ofSeconds(30))
					.until(() -> jdbc.queryForList("select attempt from booking", Integer.class).contains(2));
				assertThat(jdbc.queryForList("select attempt from booking", Integer.class)).containsExactly(2);
			});
	}

	static class Bookings {

		private final AtomicInteger attempts = new AtomicInteger();

		private final JdbcTemplate jdbc;

		Bookings(DataSource dataSource) {
			this.jdbc = new JdbcTemplate(dataSource);
		}

		@HubTask
		@Redelivery(initialDelay = "10ms")
		@Transactional
		void book(Job job) throws IOException {
			int attempt = this.attempts.incrementAndGet();
			this.jdbc.update("insert into booking values (?)", attempt);
			if (attempt == 1) {
				throw new IOException("The first attempt fails");
			}
		}

	}

	@EnableTransactionManagement
	static class Transactions implements TransactionManagementConfigurer {

		private final DataSource dataSource;

		Transactions(DataSource dataSource) {
			this.dataSource = dataSource;
		}

		@Override
		public TransactionManager annotationDrivenTransactionManager() {
			return new JdbcTransactionManager(this.dataSource);
		}

	}

}
