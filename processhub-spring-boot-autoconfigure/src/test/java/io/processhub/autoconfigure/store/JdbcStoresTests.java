/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.time.Clock;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import io.processhub.autoconfigure.StoreProperties;
import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.store.jdbc.JdbcProcessStore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link JdbcStores} with a database that fails during startup.
 */
class JdbcStoresTests {

	private static final StoreProperties.Jdbc PROPERTIES = new StoreProperties.Jdbc(
			StoreProperties.SchemaInitialization.ALWAYS, "PROCESSHUB_");

	private final SingleConnectionDataSource database = new SingleConnectionDataSource("jdbc:h2:mem:", true);

	@AfterEach
	void close() {
		this.database.destroy();
	}

	@Test
	void lostConnectionIsNotReportedAsAMissingTable() {
		create();
		new JdbcTemplate(this.database).execute("SHUTDOWN");
		assertThatExceptionOfType(InvalidHubPropertyException.class).isThrownBy(this::create)
			.withMessageContaining("has failed to query")
			.withMessageNotContaining("missing");
	}

	@Test
	void missingTableIsCreated() {
		assertThat(create().contains("hub", "id")).isFalse();
	}

	private JdbcProcessStore create() {
		return JdbcStores.create(this.database, this.database, PROPERTIES, null, Clock.systemUTC());
	}

}
