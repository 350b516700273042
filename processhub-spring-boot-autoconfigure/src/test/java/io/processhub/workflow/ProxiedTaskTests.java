/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import org.junit.jupiter.api.Test;

import org.springframework.aop.support.AopUtils;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import io.processhub.ProcessHubOperations;
import io.processhub.annotation.HubTask;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.test.ProcessHubTestAutoConfiguration;
import io.processhub.workflow.Jobs.Job;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for tasks behind a JDK proxy.
 */
class ProxiedTaskTests {

	@Test
	void methodOfAGenericInterfaceIsInvokedThroughTheProxy() {
		CompletableFuture<Boolean> inTransaction = new CompletableFuture<>();
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(ProcessStoreAutoConfiguration.class,
					ProcessHubAutoConfiguration.class, ProcessHubTestAutoConfiguration.class))
			.withPropertyValues("processhub-test.time=system")
			.withUserConfiguration(Transactions.class)
			.withBean("task", GenericTask.class, () -> new GenericTask(inTransaction))
			.run((context) -> {
				assertThat(AopUtils.isJdkDynamicProxy(context.getBean("task"))).isTrue();
				context.getBean(ProcessHubOperations.class).submit(new Job("a")).join();
				assertThat(inTransaction).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(true);
			});
	}

	record GenericTask(CompletableFuture<Boolean> inTransaction) implements Consumer<Job> {

		@Override
		@HubTask
		@Transactional
		public void accept(Job job) {
			this.inTransaction.complete(TransactionSynchronizationManager.isActualTransactionActive());
		}

	}

	@EnableTransactionManagement
	static class Transactions {

		@Bean
		JdbcTransactionManager transactionManager() {
			return new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"));
		}

	}

}
