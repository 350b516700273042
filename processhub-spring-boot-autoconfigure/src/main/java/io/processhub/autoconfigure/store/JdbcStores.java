/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.regex.Pattern;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.autoconfigure.StoreProperties;
import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.logging.ErrorText;
import io.processhub.logging.StartupWatchdog;
import io.processhub.store.jdbc.JdbcProcessStore;
import io.processhub.store.jdbc.migration.SchemaException;
import io.processhub.store.jdbc.migration.SchemaMigrator;

/**
 * Creates the {@link JdbcProcessStore} after checking and migrating its tables.
 */
final class JdbcStores {

	private static final String AWAITED = "the database, to check the tables of the process store";

	private static final String PREFIX = "processhub.store.jdbc.table-prefix";

	/**
	 * Matches table names that either need no quoting or are already quoted.
	 */
	private static final Pattern NAME = Pattern.compile("[\\w.$]+|.*[\"`].*", Pattern.UNICODE_CHARACTER_CLASS);

	static final List<String> SUPPORTED = List.of("PostgreSQL", "MariaDB", "MySQL", "H2");

	private JdbcStores() {
	}

	static InvalidHubPropertyException unreachable(Exception cause) {
		return new InvalidHubPropertyException("spring.datasource.url",
				"The database of the process store cannot be reached: %s".formatted(ErrorText.rootMessage(cause)),
				"Start the database, or check the properties that begin with 'spring.datasource', and start again. "
						+ "Tests without a database can set 'processhub.store.type' to 'memory'.",
				cause);
	}

	static JdbcProcessStore create(DataSource applicationDataSource, DataSource connections,
			StoreProperties.Jdbc properties, @Nullable String application, Clock clock) {
		DataSource dataSource = PrimaryDataSource.of(applicationDataSource);
		JdbcTemplate jdbc = new JdbcTemplate(dataSource);
		checkName(properties.tablePrefix() + "PROCESS");
		try {
			String found = StartupWatchdog.call(AWAITED, () -> {
				if (dataSource != applicationDataSource) {
					checkRouting(dataSource, properties.tablePrefix() + "PROCESS");
				}
				H2WriteDelay.disable(dataSource);
				return QualifiedPrefix.of(jdbc, properties.tablePrefix());
			});
			prepareTables(new SchemaMigrator(dataSource, found, clock), dataSource, properties, application);
			String prefix = StartupWatchdog.call(AWAITED, () -> QualifiedPrefix.of(jdbc, found));
			return new JdbcProcessStore(connections, applicationDataSource, prefix, clock);
		}
		catch (SchemaException ex) {
			throw new InvalidHubPropertyException(ex.getProperty(), ex.getProblem(), ex.getRemedy(), ex.getCause());
		}
		catch (DataAccessException ex) {
			throw new InvalidHubPropertyException("spring.datasource.url",
					"The database of the process store has failed to query the tables %s*: %s"
						.formatted(properties.tablePrefix(), ErrorText.rootMessage(ex)),
					"Check the database and the properties that begin with 'spring.datasource', and start again.", ex);
		}
	}

	private static void prepareTables(SchemaMigrator migrator, DataSource dataSource, StoreProperties.Jdbc properties,
			@Nullable String application) {
		if (StartupWatchdog.call(AWAITED, () -> migrator.isReady(application))) {
			return;
		}
		// The migration of large tables may take longer than any other step
		StartupWatchdog.runWithoutTimeout("the migration of the tables of the process store", () -> {
			boolean runScripts = switch (properties.initializeSchema()) {
				case ALWAYS -> true;
				case EMBEDDED -> EmbeddedDatabaseConnection.isEmbedded(dataSource);
				case NEVER -> false;
			};
			if (runScripts) {
				migrator.migrate(application);
			}
			else {
				migrator.convert(application);
			}
		});
	}

	private static void checkName(String table) {
		if (!NAME.matcher(table).matches()) {
			throw new InvalidHubPropertyException(PREFIX,
					"The database does not take %s as the name of a table.".formatted(table),
					"Use only letters, digits and underscores in '%s'.".formatted(PREFIX), null);
		}
	}

	private static void checkRouting(DataSource primary, String table) {
		try (Connection connection = primary.getConnection()) {
			WritableConnections.verify(connection, table);
		}
		catch (SQLException ex) {
			throw new InvalidHubPropertyException("processhub.store.type",
					"The process store cannot write to the database that the routing DataSource chooses for a read-write transaction: "
							+ ErrorText.rootMessage(ex),
					"Route read-write transactions to the primary database on all threads, also when no lookup key has been set.",
					ex);
		}
	}

}
