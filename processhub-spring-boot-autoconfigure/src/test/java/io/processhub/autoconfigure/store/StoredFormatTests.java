/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.io.Serializable;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.DatabasePopulatorUtils;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessInfo;
import io.processhub.ProcessSpec;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.autoconfigure.LoopbackCluster;
import io.processhub.process.HandoverAware;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Every form in which processes have ever been stored has a file, which this version must
 * open whole. The files are never changed.
 */
class StoredFormatTests {

	@TempDir
	@SuppressWarnings("NullAway.Init")
	private Path directory;

	@ParameterizedTest
	@CsvSource({ "first, false", "tombstones, false", "first, true", "tombstones, true" })
	void processesRunAgainAsTheyWere(String file, boolean asFields) {
		String url = "jdbc:h2:file:" + this.directory.resolve(file);
		DatabasePopulatorUtils.execute(
				new ResourceDatabasePopulator(false, false, "UTF-8",
						new ClassPathResource("io/processhub/store/" + file + ".sql")),
				new DriverManagerDataSource(url));
		new LoopbackCluster().application(0)
			.withConfiguration(
					AutoConfigurations.of(ProcessStoreAutoConfiguration.class, DataSourceAutoConfiguration.class))
			.withUserConfiguration(asFields ? FieldAccount.class : Account.class)
			.withPropertyValues("spring.application.name=bank", "processhub.store.type=jdbc",
					"spring.datasource.url=" + url)
			.run((context) -> {
				ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
				Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> hub.size() == 2);
				ProcessInfo alice = hub.lookup("alice").orElseThrow();
				assertThat(alice.tag()).isEqualTo("vip");
				assertThat(alice.metadata()).isEqualTo(Map.of("plan", "gold"));
				assertThat(hub.<Object>call("alice", new Question()).join())
					.isEqualTo(new Balance(new BigDecimal("10.25"), Instant.parse("2026-12-23T15:00:00Z"),
							List.of("salary", "tea ☕"))
						.toString());
				assertThat(hub.<Object>call("bob", new Question()).join()).asString().contains("euros=0");
				hub.start(ProcessSpec.of("closed", "account")).join();
				assertThat(hub.<Object>call("closed", new Question()).join()).asString().contains("euros=0");
			});
	}

	@HubProcess(value = "account", durable = Durability.STORE)
	static class Account implements HandoverAware<Balance> {

		private Balance balance = new Balance(BigDecimal.ZERO, null, new ArrayList<>());

		@OnMessage
		String tell(Question question) {
			return this.balance.toString();
		}

		@Override
		public Balance handoverState() {
			return this.balance;
		}

		@Override
		public void restoreState(@Nullable Balance state) {
			this.balance = (state != null) ? state : this.balance;
		}

	}

	@HubProcess(value = "account", durable = Durability.STORE)
	static class FieldAccount {

		@ProcessState
		private BigDecimal euros = BigDecimal.ZERO;

		@ProcessState
		private @Nullable Instant changed;

		@ProcessState
		private final List<String> notes = new ArrayList<>();

		@OnMessage
		String tell(Question question) {
			return new Balance(this.euros, this.changed, this.notes).toString();
		}

	}

	record Balance(BigDecimal euros, @Nullable Instant changed, List<String> notes) {
	}

	record Question() implements Serializable {
	}

}
