/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

import io.processhub.autoconfigure.ProcessHubProperties;
import io.processhub.testing.DatabaseServer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link NameColumnsCheck}.
 */
@Tag("slow")
class NameColumnsCheckTests {

	/**
	 * Where several wait for a row that is rolled back, MariaDB fails all but one.
	 */
	@Test
	@Tag("database")
	void nodesMayStartAtTheSameTime() {
		ProcessHubProperties properties = mock(ProcessHubProperties.class);
		given(properties.nodeName()).willReturn("東京-1");
		ExecutorService nodes = Executors.newFixedThreadPool(8);
		try (DatabaseServer server = DatabaseServer.mariadb("")) {
			DriverManagerDataSource database = new DriverManagerDataSource(server.url());
			new ResourceDatabasePopulator(new ClassPathResource("io/processhub/store/jdbc/schema-mariadb.sql"))
				.execute(database);
			NameColumnsCheck columns = new NameColumnsCheck(database, "PROCESSHUB_");
			assertThat(IntStream.range(0, 100)
				.mapToObj((start) -> CompletableFuture.runAsync(() -> columns.check(properties, Set.of("default")),
						nodes))
				.toList()).allSatisfy((check) -> assertThat(check).succeedsWithin(Duration.ofSeconds(20)));
		}
		finally {
			nodes.shutdown();
		}
	}

}
