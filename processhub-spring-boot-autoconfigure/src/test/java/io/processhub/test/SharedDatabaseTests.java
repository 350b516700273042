/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

import io.processhub.ProcessHubOperations;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for test contexts that use the same database one after another.
 */
class SharedDatabaseTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class, ProcessStoreAutoConfiguration.class,
				ProcessHubAutoConfiguration.class, ProcessHubTestAutoConfiguration.class))
		.withPropertyValues("processhub-test.time=system", "processhub.store.type=jdbc",
				"spring.datasource.url=jdbc:h2:mem:shared-by-contexts;DB_CLOSE_DELAY=-1")
		.withUserConfiguration(Tally.class);

	@Test
	void callIsNotMistakenForARetryFromAnEarlierContext() {
		this.runner.run((context) -> assertThat(add(context, 1)).isEqualTo(1));
		this.runner.run((context) -> assertThat(add(context, 10)).isEqualTo(11));
	}

	private static long add(ApplicationContext context, long amount) {
		return context.getBean(ProcessHubOperations.class)
			.call("tally-1", amount, Long.class, Duration.ofSeconds(30))
			.join();
	}

	@HubProcess(value = "tally", onDemand = "tally-*", durable = Durability.STORE)
	static class Tally {

		@ProcessState
		private long sum;

		@OnMessage
		long add(Long amount) {
			this.sum += amount;
			return this.sum;
		}

	}

}
