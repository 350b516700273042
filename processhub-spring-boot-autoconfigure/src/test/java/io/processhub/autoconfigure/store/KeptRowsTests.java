/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.ProcessState;
import io.processhub.autoconfigure.LoopbackCluster;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the rows that a database keeps although their processes must not run.
 */
class KeptRowsTests {

	private static final List<ProcessSpec> POLLERS = List.of(ProcessSpec.of("poller-1", "poller"));

	private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

	private final JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(this.url, "sa", ""));

	@AfterEach
	void closeDatabase() {
		this.jdbc.execute("SHUTDOWN");
	}

	@Test
	void unlistedProcessResumesAfterARestartAndIsDeletedAfterTheRetention() {
		run(StoredPoller.class, (hub) -> {
			hub.ensure("pollers", POLLERS).join().orThrow();
			advance(hub, 48);
			hub.ensure("pollers", List.of()).join().orThrow();
		});
		run(StoredPoller.class, (hub) -> {
			assertThat(hub.processes()).isEmpty();
			hub.ensure("pollers", POLLERS).join().orThrow();
			assertThat(advance(hub, 1)).isEqualTo(49);
			hub.ensure("pollers", List.of()).join().orThrow();
			assertThat(hub.storedState("poller-1").join()).isPresent();
			Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> hub.storedState("poller-1").join().isEmpty());
		}, "processhub.hubs.default.durability.keep-removed=3s");
	}

	@Test
	void outdatedRowDoesNotComeBackUntilAnOperatorRestoresIt() {
		run(StoredPoller.class, (hub) -> advance(hub, 48));
		run(ClusterPoller.class, (hub) -> assertThat(advance(hub, 1)).isOne());
		run(StoredPoller.class, (hub) -> assertThat(advance(hub, 0)).isZero());
		this.jdbc.update("DELETE FROM PROCESSHUB_PROCESS WHERE HUB_ID = 'default'");
		this.jdbc.update("UPDATE PROCESSHUB_PROCESS SET HUB_ID = 'default' WHERE HUB_ID LIKE ' outdated %'");
		run(StoredPoller.class, (hub) -> assertThat(advance(hub, 1)).isEqualTo(49));
	}

	private static long advance(ProcessHubOperations hub, long rows) {
		return hub.client(Poller.class, "poller-1", Duration.ofSeconds(30)).advance(rows);
	}

	private void run(Class<?> process, Consumer<ProcessHubOperations> test, String... properties) {
		new LoopbackCluster().application(0)
			.withConfiguration(
					AutoConfigurations.of(ProcessStoreAutoConfiguration.class, DataSourceAutoConfiguration.class))
			.withUserConfiguration(process)
			.withPropertyValues("processhub.store.type=jdbc", "spring.datasource.url=" + this.url)
			.withPropertyValues(properties)
			.run((context) -> test.accept(context.getBean(ProcessHubOperations.class)));
	}

	interface Poller {

		long advance(long rows);

	}

	abstract static class AbstractPoller implements Poller {

		@ProcessState
		private long offset;

		@Override
		public long advance(long rows) {
			this.offset += rows;
			return this.offset;
		}

	}

	@HubProcess(value = "poller", onDemand = "poller-*", durable = Durability.STORE)
	static class StoredPoller extends AbstractPoller {

	}

	@HubProcess(value = "poller", onDemand = "poller-*", durable = Durability.CLUSTER)
	static class ClusterPoller extends AbstractPoller {

	}

}
